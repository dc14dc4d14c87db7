import { type Event, EventEmitter, type ExtensionContext, TextDocumentChangeReason, Uri, workspace } from 'vscode'
import type { AllowResult } from '../../../server/src/lsp/protocol.ts'
import type { ExplainSession } from '../explain/session.ts'
import { isSentToServer } from '../languages.ts'
import type { Edit } from './page.ts'

/** The edits that the page of the answer shows. */
export interface EditOffers {
  readonly current: AllowResult | undefined
  /** The applied edit, whose advice stays in the page until the edit is undone or the request changes. */
  readonly applied: Edit | undefined
  readonly onDidChange: Event<void>
  set(result: AllowResult | undefined): void
  setApplied(edit: Edit | undefined): void
}

/**
 * Creates the store for proposed edits. They are discarded when the request or a file changes, because they were only
 * verified for that state.
 */
export function createEditOffers(context: ExtensionContext, session: ExplainSession): EditOffers {
  const changed = new EventEmitter<void>()
  let current: AllowResult | undefined
  let applied: Edit | undefined
  let request: string | undefined

  function set(result: AllowResult | undefined): void {
    if (result === current) return
    current = result
    request = session.current?.request
    changed.fire()
  }

  function setApplied(edit: Edit | undefined): void {
    if (edit === applied) return
    applied = edit
    changed.fire()
  }

  context.subscriptions.push(
    changed,
    session.onDidChange(explained => {
      if (explained?.request === request) return
      set(undefined)
      setApplied(undefined)
    }),
    workspace.onDidChangeTextDocument(({ document, contentChanges, reason }) => {
      if (reason === TextDocumentChangeReason.Undo && applied && changesFile(applied, document.uri))
        setApplied(undefined)
      if (contentChanges.length > 0 && isSentToServer(document)) set(undefined)
    }),
  )
  return {
    get current() {
      return current
    },
    get applied() {
      return applied
    },
    onDidChange: changed.event,
    set,
    setApplied,
  }
}

const changesFile = ({ files }: Edit, file: Uri): boolean =>
  files.some(({ uri }) => String(Uri.parse(uri)) === String(file))
