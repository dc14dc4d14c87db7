import { type Event, EventEmitter, type ExtensionContext, TextDocumentChangeReason, Uri, workspace } from 'vscode'
import type { EditOffer } from '../edits/offer.ts'
import type { Edit } from '../edits/page.ts'
import type { ExplainedRequest } from './explained.ts'
import type { ExplainSession } from './session.ts'

/** The edits that the page of the answer shows. */
export interface EditOffers {
  offer: EditOffer
  /** The applied edit, whose advice stays in the page until the edit is undone or the request changes. */
  readonly applied: Edit | undefined
  readonly onDidChange: Event<void>
  setApplied(edit: Edit | undefined): void
}

/** Also withdraws the offer when the request or the selected installation changes. */
export function createEditOffers(context: ExtensionContext, session: ExplainSession, offer: EditOffer): EditOffers {
  const changeEmitter = new EventEmitter<void>()
  let appliedEdit: Edit | undefined
  let question: ExplainedRequest | undefined = session.current

  function setApplied(edit: Edit | undefined): void {
    if (edit === appliedEdit) return
    appliedEdit = edit
    changeEmitter.fire()
  }

  context.subscriptions.push(
    changeEmitter,
    offer.onDidChange(() => changeEmitter.fire()),
    session.onDidChange(answer => {
      const isSame = answer?.request === question?.request && answer?.row === question?.row
      question = answer
      if (isSame) return
      offer.withdraw()
      setApplied(undefined)
    }),
    workspace.onDidChangeTextDocument(({ document, reason }) => {
      if (reason === TextDocumentChangeReason.Undo && appliedEdit && changesFile(appliedEdit, document.uri))
        setApplied(undefined)
    }),
  )
  return {
    offer,
    get applied() {
      return appliedEdit
    },
    onDidChange: changeEmitter.event,
    setApplied,
  }
}

const changesFile = ({ files }: Edit, file: Uri): boolean =>
  files.some(({ uri }) => String(Uri.parse(uri)) === String(file))
