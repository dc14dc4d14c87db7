import { commands, type ExtensionContext } from 'vscode'
import { sendBaselines } from './baseline/last-commit.ts'
import { createCommandBinder } from './bound-commands.ts'
import { changeKubernetesVersion } from './change-version.ts'
import { offerWorkspaceCheck } from './check/commands.ts'
import { createCodeActionMiddleware } from './code-actions.ts'
import { createCodeLensMiddleware } from './code-lenses.ts'
import { coexistWithYamlExtension } from './coexist/coexist.ts'
import { registerTypingCorrections } from './correct-typing.ts'
import { registerAuditLogCommand } from './coverage/audit-log.ts'
import { registerCoverageCommand } from './coverage/commands.ts'
import { registerDiffCommand } from './diff/commands.ts'
import { registerDownloadCommand } from './download/commands.ts'
import { registerExplainCommands } from './explain/commands.ts'
import { registerMarkerFixes, reportSavedGoFiles } from './go-files.ts'
import { indentNewLines } from './indent-new-lines.ts'
import { selector } from './languages.ts'
import { openExample } from './open-example.ts'
import { registerPermissionCommands } from './permissions/commands.ts'
import { type Policies, watchPolicies } from './policies.ts'
import { registerReachCommand } from './reach/commands.ts'
import { openRulePage, rulePageUri } from './rule-page.ts'
import { createServerHandle, type ServerLauncher } from './server.ts'
import { startServerWhenNeeded } from './start-when-needed.ts'
import { showLanguageStatus } from './status.ts'
import { createCompletionMiddleware } from './suggestions.ts'
import { registerTargetCommands } from './target/targets.ts'
import { registerTemplateCompletions, snippetFilesOfExtension, suggestFirstValue } from './templates.ts'
import { showExpectationsAsTests } from './testing/tests.ts'
import { provideWalkthroughFiles } from './walkthrough/files.ts'
import { offerWalkthrough } from './walkthrough/steps.ts'

/** The part of the extension that is the same in Node and in a browser. */
export function activateExtension(context: ExtensionContext, launcher: ServerLauncher): void {
  const { diagnosticCollectionProvider } = coexistWithYamlExtension(context, rulePageUri)
  const bindCommand = createCommandBinder(context)
  const server = createServerHandle(context, launcher, {
    documentSelector: selector,
    diagnosticCollectionProvider,
    middleware: {
      ...createCompletionMiddleware(document => document === policies.active?.document),
      ...createCodeLensMiddleware(bindCommand),
      ...createCodeActionMiddleware(bindCommand),
    },
    markdown: { isTrusted: { enabledCommands: ['whichrule.openRule', 'whichrule.explain'] } },
  })
  const policies: Policies = watchPolicies(context, server)
  showLanguageStatus(context, policies)
  indentNewLines(context, policies)
  registerTypingCorrections(context, server, policies)
  registerExplainCommands(context, server, policies)
  reportSavedGoFiles(context, server)
  registerMarkerFixes(context, server)
  registerPermissionCommands(context, server)
  offerWorkspaceCheck(context, server)
  showExpectationsAsTests(context, server)
  registerCoverageCommand(context, server, policies, launcher.runsPrograms)
  if (launcher.runsPrograms) registerAuditLogCommand(context, server, policies)
  registerReachCommand(context, server)
  const walkthroughFiles = provideWalkthroughFiles(context)
  offerWalkthrough(context, server, walkthroughFiles)
  registerDiffCommand(context, server, sendBaselines(context, server, walkthroughFiles))
  registerTargetCommands(context, server, policies)
  registerDownloadCommand(context, server, launcher.runsPrograms)
  const templates = registerTemplateCompletions(snippetFilesOfExtension(context))
  const markActive = () => {
    templates.dispose()
    commands.executeCommand('setContext', 'whichrule.active', true)
  }
  context.subscriptions.push(
    templates,
    // A question about a workload also starts the server, and its answer needs the view.
    server.onDidStart(markActive),
    commands.registerCommand('whichrule.changeVersion', () => changeKubernetesVersion(policies.active)),
    commands.registerCommand('whichrule.openRule', (id?: string) => openRulePage(context.extensionUri, id)),
    commands.registerCommand('whichrule.openExample', () => openExample(context.extensionUri)),
    commands.registerCommand('whichrule.restartServer', () => server.restart()),
    commands.registerCommand('whichrule.showOutput', () => server.showOutput()),
  )
  startServerWhenNeeded(context, async () => {
    markActive()
    await server.start()
    suggestFirstValue()
  })
}
