import { type CancellationToken, commands, type ExtensionContext, l10n, ProgressLocation, window } from 'vscode'
import type { LogResult } from '../../../server/src/lsp/protocol.ts'
import { showProgress } from '../base/notifications.ts'
import { createPagePanel } from '../page/panel.ts'
import type { Policies } from '../server/policies.ts'
import type { Server } from '../server/server.ts'
import { askAboutAuditPolicy } from './ask.ts'
import { renderAuditLogPage } from './page.ts'

interface LogQuestion {
  uri: string
  files: { uri: string }[]
  selectedAt: number
}

/** "Show What Fills an Audit Log" for the audit policy in the active file, or the one of a coverage page. */
export function registerAuditLogCommand(context: ExtensionContext, server: Server, policies: Policies): void {
  const title = l10n.t('Audit log')
  // Logs keep growing, so the server only reads them again if the policy changes, or if they are selected again.
  const ask = ({ uri, ...logs }: LogQuestion, token: CancellationToken) =>
    askAboutAuditPolicy<LogResult>(server, 'whichrule/auditLog', { textDocument: { uri }, ...logs }, token)
  const panel = createPagePanel<LogQuestion, LogResult>({
    context,
    server,
    viewType: 'whichrule.auditLog',
    ask,
    html: (log, _, nonce) => renderAuditLogPage(title, log, nonce),
  })
  const showAuditLog = async (uriArgument?: unknown) => {
    const uri = typeof uriArgument === 'string' ? uriArgument : policies.active?.document.uri.toString()
    if (uri === undefined) return
    const files = await window.showOpenDialog({ canSelectMany: true, title: l10n.t('Select audit logs') })
    if (!files) return
    const question = { uri, files: files.map(file => ({ uri: file.toString() })), selectedAt: Date.now() }
    const isRead = await showProgress(ProgressLocation.Notification, l10n.t('Reading audit logs'), async token => {
      await ask(question, token)
      return !token.isCancellationRequested
    })
    if (isRead) await panel.show(title, question)
  }
  context.subscriptions.push(commands.registerCommand('whichrule.showAuditLog', showAuditLog))
}
