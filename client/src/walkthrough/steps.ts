import { commands, type ExtensionContext, ViewColumn, window } from 'vscode'
import type { Explanation } from '../../../server/src/api/explanation.ts'
import type { Server } from '../server.ts'
import { CONNECTION, FORBIDDEN, ROLE, TEMPLATE } from './example.ts'
import type { WalkthroughFiles } from './files.ts'

interface Step {
  file: string
  run(uri: string): PromiseLike<unknown>
}

/** By their ids in package.json. Each works without those before it. */
const STEPS: Readonly<Record<string, Step>> = {
  error: { file: ROLE, run: uri => commands.executeCommand('whichrule.explain', uri, undefined, FORBIDDEN) },
  allow: {
    file: ROLE,
    async run(uri) {
      await commands.executeCommand('whichrule.showWhy', uri, FORBIDDEN)
      await commands.executeCommand('whichrule.allow')
    },
  },
  diff: { file: ROLE, run: () => commands.executeCommand('whichrule.showDiff') },
  chart: { file: TEMPLATE, run: uri => commands.executeCommand('whichrule.explain', uri, undefined, CONNECTION) },
}

export function offerWalkthrough(context: ExtensionContext, server: Server, files: WalkthroughFiles): void {
  async function tryStep(id: string): Promise<void> {
    const step = STEPS[id]
    if (!step) return
    const document = await files.open(step.file)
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

/** A step is done when its answer is there. A command would also count if it is canceled. */
export function completeSteps(request: string, explanations: readonly Explanation[]): void {
  for (const { kind } of explanations) commands.executeCommand('setContext', `whichrule.answered.${kind}`, true)
  const isAllowed = explanations.some(({ outcome }) => 'allowed' in outcome && outcome.allowed === true)
  if (request === FORBIDDEN && isAllowed) commands.executeCommand('setContext', 'whichrule.errorAllowed', true)
}
