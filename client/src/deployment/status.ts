import { type ExtensionContext, l10n, StatusBarAlignment, window } from 'vscode'
import type { CurrentDeployment } from '../../../server/src/lsp/protocol.ts'
import { isSentToServer } from '../languages.ts'
import type { Policies } from '../policies.ts'
import { serializeRuns } from '../serially.ts'
import type { Server } from '../server.ts'
import { formatDeploymentStatus, isWorthShowing } from './texts.ts'

/** Shows in the status bar what the answers in the active file are about. A click selects something else. */
export function showDeploymentStatus(context: ExtensionContext, server: Server, policies: Policies): void {
  const item = window.createStatusBarItem('whichrule.deployment', StatusBarAlignment.Right, 100)
  item.name = l10n.t('Whichrule: Deployment')
  item.command = 'whichrule.chooseDeployment'
  const show = serializeRuns(async () => {
    const document = window.activeTextEditor?.document
    if (!document || !isSentToServer(document)) return item.hide()
    const params = { textDocument: { uri: String(document.uri) } }
    const current = await server.ask<CurrentDeployment | null>('whichrule/currentDeployment', params)
    // The text has changed meanwhile, and the next answer follows.
    if (current === undefined) return
    if (!current || !isWorthShowing(current)) return item.hide()
    Object.assign(item, formatDeploymentStatus(current))
    item.show()
  })
  context.subscriptions.push(item, policies.onDidChange(show), server.onDidChangeAnswers(show))
}
