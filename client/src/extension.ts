import { commands, type ExtensionContext } from 'vscode'
import { sendBaselines } from './baseline/last-commit.ts'
import { changeVersion } from './change-version.ts'
import { offerWorkspaceCheck } from './check/commands.ts'
import { codeLenses } from './code-lenses.ts'
import { coexistence } from './coexist/coexist.ts'
import { correctTyping } from './correct-typing.ts'
import { openAuditLogs } from './coverage/audit-log.ts'
import { openCoverage } from './coverage/commands.ts'
import { createDeployments } from './deployment/deployments.ts'
import { openDiff } from './diff/commands.ts'
import { offerDownload } from './download/commands.ts'
import { createExplaining } from './explain/commands.ts'
import { offerMarkerFixes, reportSavedGoFiles } from './go-files.ts'
import { indentNewLines } from './indent-new-lines.ts'
import { selector } from './languages.ts'
import { openExample } from './open-example.ts'
import { openPermissions } from './permissions/commands.ts'
import { type Policies, watchPolicies } from './policies.ts'
import { createReaching } from './reach/commands.ts'
import { openRule, pageAddress } from './rule-page.ts'
import { openServer, type ServerLauncher } from './server.ts'
import { offerBindings } from './show-bindings.ts'
import { startWhenNeeded } from './start-when-needed.ts'
import { showStatus } from './status.ts'
import { suggestions } from './suggestions.ts'
import { offerTemplates, snippetFilesOf, suggestFirstValue } from './templates.ts'
import { provideWalkthroughFiles } from './walkthrough/files.ts'
import { offerWalkthrough } from './walkthrough/steps.ts'

/** The part of the extension that is the same in Node and in a browser. */
export function activateWith(context: ExtensionContext, door: ServerLauncher): void {
  const { diagnosticCollectionProvider } = coexistence(context, pageAddress)
  const server = openServer(context, door, {
    documentSelector: selector,
    diagnosticCollectionProvider,
    middleware: { ...suggestions(document => document === policies.active?.document), ...codeLenses(context) },
    markdown: { isTrusted: { enabledCommands: ['whichrule.openRule', 'whichrule.explain'] } },
  })
  const policies: Policies = watchPolicies(context, server)
  showStatus(context, policies)
  indentNewLines(context, policies)
  correctTyping(context, server, policies)
  createExplaining(context, server, policies)
  offerBindings(context, server)
  reportSavedGoFiles(context, server)
  offerMarkerFixes(context, server)
  openPermissions(context, server)
  offerWorkspaceCheck(context, server)
  openCoverage(context, server, policies, door.runsPrograms)
  if (door.runsPrograms) openAuditLogs(context, server, policies)
  createReaching(context, server)
  const walkthroughFiles = provideWalkthroughFiles(context)
  offerWalkthrough(context, server, walkthroughFiles)
  openDiff(context, server, sendBaselines(context, server, walkthroughFiles))
  createDeployments(context, server, policies)
  offerDownload(context, server, door.runsPrograms)
  const templates = offerTemplates(snippetFilesOf(context))
  const activated = () => {
    templates.dispose()
    commands.executeCommand('setContext', 'whichrule.active', true)
  }
  context.subscriptions.push(
    templates,
    // A question about a workload also starts the server, and its answer needs the view.
    server.onDidStart(activated),
    commands.registerCommand('whichrule.changeVersion', () => changeVersion(policies.active)),
    commands.registerCommand('whichrule.openRule', (id?: string) => openRule(context.extensionUri, id)),
    commands.registerCommand('whichrule.openExample', () => openExample(context.extensionUri)),
    commands.registerCommand('whichrule.restartServer', () => server.restart()),
    commands.registerCommand('whichrule.showOutput', () => server.showOutput()),
  )
  startWhenNeeded(context, async () => {
    activated()
    await server.start()
    suggestFirstValue()
  })
}
