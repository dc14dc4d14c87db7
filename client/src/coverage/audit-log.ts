import { commands, type ExtensionContext, l10n, ProgressLocation, window } from 'vscode'
import type { LogResult } from '../../../server/src/lsp/protocol.ts'
import { showProgress } from '../base/notifications.ts'
import { createPagePanel } from '../page/panel.ts'
import type { Policies } from '../server/policies.ts'
import type { Server } from '../server/server.ts'
import { renderAuditLogPage } from './page.ts'

/** "Show What Fills an Audit Log" for the audit policy in the active file, or the one of a coverage page. */
export function registerAuditLogCommand(context: ExtensionContext, server: Server, policies: Policies): void {
  const title = l10n.t('Audit log')
  // Logs keep growing, so the page stores the result instead of reading them again on each refresh.
  const panel = createPagePanel<LogResult>({
    context,
    server,
    viewType: 'whichrule.auditLog',
    html: async (log, nonce) => renderAuditLogPage(title, log, nonce),
  })
  const showAuditLog = async (uriArgument?: unknown) => {
    const uri = typeof uriArgument === 'string' ? uriArgument : policies.active?.document.uri.toString()
    if (uri === undefined) return
    const files = await window.showOpenDialog({ canSelectMany: true, title: l10n.t('Select audit logs') })
    if (!files) return
    const params = { textDocument: { uri }, files: files.map(file => ({ uri: file.toString() })) }
    const log = await showProgress(ProgressLocation.Notification, l10n.t('Reading audit logs'), async token => {
      const answer = await server.ask<LogResult | null>('whichrule/auditLog', params, token)
      return token.isCancellationRequested ? undefined : answer
    })
    if (log) await panel.show(title, log)
  }
  context.subscriptions.push(commands.registerCommand('whichrule.showAuditLog', showAuditLog))
}
