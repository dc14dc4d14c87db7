import { commands, type ExtensionContext, l10n, ProgressLocation, window, workspace } from 'vscode'
import { AUDIT_LEVELS } from '../../../server/src/api/explanation.ts'
import type { AllowResult } from '../../../server/src/lsp/protocol.ts'
import { applyEditsInWorkspace } from '../apply-files.ts'
import type { ExplainedRequest } from '../explain/explained.ts'
import type { ExplainSession } from '../explain/session.ts'
import { notify, showProgress } from '../notifications.ts'
import type { Server } from '../server.ts'
import { createEditPreview } from './preview.ts'

/** "Allow This" and "Log This Request at Level...", for the current answer or for an expectation. */
export function registerAllowCommands(context: ExtensionContext, server: Server, session: ExplainSession): void {
  const chooseEdit = createEditPreview(context)

  async function edit({ uri, request, document }: ExplainedRequest, level?: string): Promise<void> {
    const result = await showProgress(ProgressLocation.Notification, l10n.t('Looking for an edit'), token =>
      server.ask<AllowResult>('whichrule/allow', { textDocument: { uri }, request, document, level }, token),
    )
    if (result?.reason) notify('warning', result.reason)
    const chosen = await chooseEdit(result?.edits ?? [])
    if (!chosen) return
    const { files, objects: content } = chosen
    if (files.length > 0 && !(await applyEditsInWorkspace(files))) return
    if (content === undefined) return
    await window.showTextDocument(await workspace.openTextDocument({ language: 'yaml', content }))
  }

  context.subscriptions.push(
    commands.registerCommand('whichrule.allow', () => session.current && edit(session.current)),
    commands.registerCommand('whichrule.logAtLevel', async () => {
      const level = await window.showQuickPick(AUDIT_LEVELS, { title: l10n.t('Log This Request at Level') })
      if (level && session.current) await edit(session.current, level)
    }),
    commands.registerCommand('whichrule.meetExpectation', edit),
  )
}
