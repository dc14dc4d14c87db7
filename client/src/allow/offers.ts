import { type Event, EventEmitter, type ExtensionContext, workspace } from 'vscode'
import type { AllowResult } from '../../../server/src/lsp/protocol.ts'
import type { ExplainSession } from '../explain/session.ts'
import { isSentToServer } from '../languages.ts'

/** The edits that the page of the answer shows. */
export interface EditOffers {
  readonly current: AllowResult | undefined
  readonly onDidChange: Event<void>
  set(result: AllowResult | undefined): void
}

/** Edits are verified for one request and one version of the files, so they go when either changes. */
export function createEditOffers(context: ExtensionContext, session: ExplainSession): EditOffers {
  const changed = new EventEmitter<void>()
  let current: AllowResult | undefined
  let request: string | undefined

  function set(result: AllowResult | undefined): void {
    if (result === current) return
    current = result
    request = session.current?.request
    changed.fire()
  }

  context.subscriptions.push(
    changed,
    session.onDidChange(explained => {
      if (explained?.request !== request) set(undefined)
    }),
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0 && isSentToServer(document)) set(undefined)
    }),
  )
  return {
    get current() {
      return current
    },
    onDidChange: changed.event,
    set,
  }
}
