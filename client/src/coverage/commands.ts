import { commands, type ExtensionContext, l10n } from 'vscode'
import type { CoverageResult } from '../../../server/src/lsp/protocol.ts'
import { createPagePanel } from '../page/panel.ts'
import type { Policies } from '../server/policies.ts'
import type { Server } from '../server/server.ts'
import { askAboutAuditPolicy } from './ask.ts'
import { READ_LOG, renderCoveragePage } from './page.ts'

/** "Show Audit Coverage" for the audit policy in the active file. */
export function registerCoverageCommand(
  context: ExtensionContext,
  server: Server,
  policies: Policies,
  canReadLogs: boolean,
): void {
  const title = l10n.t('Audit coverage')
  const panel = createPagePanel<{ uri: string }, CoverageResult>({
    context,
    server,
    viewType: 'whichrule.coverage',
    commands: [READ_LOG],
    ask: ({ uri }, token) => askAboutAuditPolicy(server, 'whichrule/coverage', { textDocument: { uri } }, token),
    html: (coverage, { uri }, nonce) => renderCoveragePage(title, coverage, nonce, canReadLogs ? uri : undefined),
  })
  context.subscriptions.push(
    commands.registerCommand('whichrule.showCoverage', async (uriArgument?: unknown) => {
      const uri = typeof uriArgument === 'string' ? uriArgument : policies.active?.document.uri
      if (uri) await panel.show(title, { uri: uri.toString() })
    }),
  )
}
