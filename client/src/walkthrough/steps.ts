import { commands, type ExtensionContext, SnippetString, ViewColumn, window, workspace } from 'vscode'
import type { Explanation } from '../../../server/src/api/explanation.ts'
import { openSuggestions } from '../base/open-suggestions.ts'
import type { Server } from '../server/server.ts'
import { AUDIT_POLICY, CONNECTION, FORBIDDEN, ROLE, SECRET_REQUEST, TEMPLATE } from './example.ts'
import type { WalkthroughFiles } from './files.ts'

interface Step {
  /** Without an example, the step starts in a new YAML file. */
  file?: string
  run(uri: string): PromiseLike<unknown>
}

/** The steps by their IDs in package.json. They can run in any order. */
const STEPS: Readonly<Record<string, Step>> = {
  write: { run: suggestAuditPolicies },
  match: {
    file: AUDIT_POLICY,
    run: uri => commands.executeCommand('whichrule.showWhy', uri, SECRET_REQUEST),
  },
  error: { file: ROLE, run: uri => commands.executeCommand('whichrule.explainText', uri, FORBIDDEN) },
  allow: {
    file: ROLE,
    async run(uri) {
      await commands.executeCommand('whichrule.showWhy', uri, FORBIDDEN)
      await commands.executeCommand('whichrule.allow')
    },
  },
  diff: { file: ROLE, run: () => commands.executeCommand('whichrule.showDiff') },
  chart: { file: TEMPLATE, run: uri => commands.executeCommand('whichrule.showWhy', uri, CONNECTION) },
}

/** Types the word that offers the snippets for audit policies, and opens their list. */
async function suggestAuditPolicies(): Promise<void> {
  await window.activeTextEditor?.insertSnippet(new SnippetString('audit'))
  openSuggestions()
}

export function offerWalkthrough(context: ExtensionContext, server: Server, files: WalkthroughFiles): void {
  async function tryStep(id: string): Promise<void> {
    const step = STEPS[id]
    if (!step) return
    const document = await (step.file ? files.open(step.file) : workspace.openTextDocument({ language: 'yaml' }))
    // The walkthrough stays visible in the first column.
    await window.showTextDocument(document, { viewColumn: ViewColumn.Two, preview: false })
    await server.start()
    await step.run(String(document.uri))
  }

  context.subscriptions.push(
    commands.registerCommand('whichrule.tryStep', tryStep),
    commands.registerCommand('whichrule.openWalkthrough', () =>
      commands.executeCommand('workbench.action.openWalkthrough', `${context.extension.id}#start`, false),
    ),
  )
}

/** Marks walkthrough steps as done when their answer appears. A command trigger would also fire if the user cancels. */
export function completeSteps(request: string, explanations: readonly Explanation[]): void {
  for (const { kind } of explanations) commands.executeCommand('setContext', `whichrule.answered.${kind}`, true)
  const isAllowed = explanations.some(({ outcome }) => 'allowed' in outcome && outcome.allowed === true)
  if (request === FORBIDDEN && isAllowed) commands.executeCommand('setContext', 'whichrule.errorAllowed', true)
}
