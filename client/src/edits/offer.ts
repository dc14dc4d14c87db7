/** Keeps proposed edits current. They were only verified for one state of all files, and not only of the edited ones. */

import {
  type CancellationToken,
  CancellationTokenSource,
  type Event,
  EventEmitter,
  type ExtensionContext,
  l10n,
} from 'vscode'
import type { AllowResult } from '../../../server/src/lsp/protocol.ts'
import { notify } from '../base/notifications.ts'
import { onDidChangeInputs } from '../page/questions.ts'
import type { Server } from '../server/server.ts'
import type { Edit } from './page.ts'
import type { EditPreview } from './preview.ts'

/** Asks the server for the edits. Returns undefined if that fails or is canceled. */
export type FindEdits = (token: CancellationToken) => Promise<AllowResult | undefined>

export interface EditOffer {
  readonly current: AllowResult | undefined
  readonly onDidChange: Event<void>
  /** Shows the edits that `find` has returned. It is called again whenever they can have changed. */
  set(result: AllowResult, find: FindEdits): void
  withdraw(): void
  /**
   * Withdraws the offer and returns one of its edits, if the files still give exactly that edit. Otherwise the offer gets
   * the new edits. A change on disk can be more recent than its event, so this always asks again.
   */
  take(index: number, token: CancellationToken): Promise<Edit | undefined>
}

/** Typing withdraws the offer. After any other change, it is computed again. */
export function createEditOffer(context: ExtensionContext, server: Server, preview: EditPreview): EditOffer {
  const changeEmitter = new EventEmitter<void>()
  let offer: { result: AllowResult; find: FindEdits } | undefined
  let renewal: CancellationTokenSource | undefined
  let isTaking = false

  function replace(next: typeof offer): void {
    renewal?.cancel()
    const previous = offer
    offer = next
    if (isSame(previous?.result, next?.result)) return
    if (previous) void preview.close()
    changeEmitter.fire()
  }

  async function renew(): Promise<void> {
    if (!offer) return
    const { find } = offer
    renewal?.cancel()
    renewal = new CancellationTokenSource()
    const { token } = renewal
    const result = await find(token)
    if (!token.isCancellationRequested) replace(result && { result, find })
  }

  async function take(index: number, token: CancellationToken): Promise<Edit | undefined> {
    // The second click of a double click.
    if (!offer || isTaking) return undefined
    const { find, result: shown } = offer
    isTaking = true
    const result = await find(token).finally(() => {
      isTaking = false
    })
    if (token.isCancellationRequested) return undefined
    const edit = offer?.find === find ? result?.edits.find(each => isSame(each, shown.edits[index])) : undefined
    if (offer?.find === find) replace(edit || !result ? undefined : { result, find })
    if (!edit) void notify('warning', l10n.t('The edit is not applied, because the files now give another result.'))
    return edit
  }

  context.subscriptions.push(
    changeEmitter,
    onDidChangeInputs(server, isEdit => (isEdit ? replace(undefined) : void renew())),
  )
  return {
    get current() {
      return offer?.result
    },
    onDidChange: changeEmitter.event,
    set: (result, find) => replace({ result, find }),
    withdraw: () => replace(undefined),
    take,
  }
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)
