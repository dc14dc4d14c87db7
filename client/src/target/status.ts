import { type ExtensionContext, l10n, StatusBarAlignment, window } from 'vscode'
import type { CurrentTarget } from '../../../server/src/lsp/protocol.ts'
import { isSentToServer } from '../base/languages.ts'
import { serializeRuns } from '../base/serially.ts'
import type { Policies } from '../server/policies.ts'
import type { Server } from '../server/server.ts'
import { formatTargetStatus, isWorthShowing } from './texts.ts'

/** Shows the active file's target in the status bar. A click opens the target picker. */
export function showTargetStatus(context: ExtensionContext, server: Server, policies: Policies): void {
  const item = window.createStatusBarItem('whichrule.target', StatusBarAlignment.Right, 100)
  item.name = l10n.t('Whichrule: Target')
  item.command = 'whichrule.chooseTarget'
  const show = serializeRuns(async () => {
    const document = window.activeTextEditor?.document
    if (!document || !isSentToServer(document)) return item.hide()
    const params = { textDocument: { uri: String(document.uri) } }
    const current = await server.ask<CurrentTarget | null>('whichrule/currentTarget', params)
    // The text has changed meanwhile, and the next answer follows.
    if (current === undefined) return
    if (!current || !isWorthShowing(current)) return item.hide()
    Object.assign(item, formatTargetStatus(current))
    item.show()
  })
  context.subscriptions.push(item, policies.onDidChange(show), server.onDidChangeAnswers(show))
}
