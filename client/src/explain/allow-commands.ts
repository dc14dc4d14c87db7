import { type CancellationToken, commands, type ExtensionContext, l10n, window, workspace } from 'vscode'
import { AUDIT_LEVELS } from '../../../server/src/api/explanation.ts'
import type { AllowResult } from '../../../server/src/lsp/protocol.ts'
import { applyEditsInWorkspace } from '../base/apply-files.ts'
import { showProgress } from '../base/notifications.ts'
import type { FindEdits } from '../edits/offer.ts'
import { EDIT_COMMANDS } from '../edits/page.ts'
import type { EditPreview } from '../edits/preview.ts'
import { askAboutFile } from '../page/questions.ts'
import type { Server } from '../server/server.ts'
import type { EditOffers } from './allow-offers.ts'
import type { ExplainedRequest } from './explained.ts'
import type { ExplainSession } from './session.ts'
import { ANSWER_VIEW_ID } from './view.ts'

/** "Allow This" and "Log This Request at Level...", for the current answer or for an expectation. */
export function registerAllowCommands(
  context: ExtensionContext,
  server: Server,
  { session, offers, show, preview }: Answering,
): void {
  const { offer } = offers
  // A notification would cover the buttons of the edits.
  const inView = <T>(title: string, work: (token: CancellationToken) => Promise<T>) =>
    showProgress({ viewId: ANSWER_VIEW_ID }, title, work)

  async function offerEdits(level?: string): Promise<void> {
    if (!session.current) return
    const { uri, request, document, row } = session.current
    const params = { textDocument: { uri }, request, document, row, level }
    const find: FindEdits = async token => {
      const answer = await askAboutFile<AllowResult>(server, 'whichrule/allow', params, token)
      return 'result' in answer ? answer.result : undefined
    }
    const result = await inView(l10n.t('Looking for an edit'), find)
    if (result && session.current?.request === request && session.current.row === row) offer.set(result, find)
  }

  async function apply(index: number): Promise<void> {
    const edit = await inView(l10n.t('Checking the edit'), token => offer.take(index, token))
    if (!edit) return
    const { files, objects: content } = edit
    await preview.close()
    if (files.length > 0 && !(await applyEditsInWorkspace(files))) return
    offers.setApplied(edit)
    if (content === undefined) return
    await window.showTextDocument(await workspace.openTextDocument({ language: 'yaml', content }))
  }

  async function openDiff(index: number): Promise<void> {
    const edit = offer.current?.edits[index]
    if (edit) await preview.open(edit)
  }

  context.subscriptions.push(
    commands.registerCommand('whichrule.allow', () => offerEdits()),
    commands.registerCommand('whichrule.logAtLevel', async () => {
      const level = await window.showQuickPick(AUDIT_LEVELS, { title: l10n.t('Log This Request at Level') })
      if (level) await offerEdits(level)
    }),
    commands.registerCommand('whichrule.meetExpectation', async (question: ExplainedRequest, level?: string) => {
      await show(question)
      await offerEdits(level)
    }),
    commands.registerCommand(EDIT_COMMANDS.apply, apply),
    commands.registerCommand(EDIT_COMMANDS.openDiff, openDiff),
    commands.registerCommand(EDIT_COMMANDS.cancel, offer.withdraw),
  )
}

interface Answering {
  session: ExplainSession
  offers: EditOffers
  preview: EditPreview
  show(question: ExplainedRequest): Promise<void>
}
