import { commands, l10n, type QuickPickItem, Uri, window, workspace } from 'vscode'
import type { Explanation } from '../../server/src/api/explanation.ts'

interface Example extends QuickPickItem {
  path: string
}

/** Files in examples/, by kind. */
const EXAMPLES: { readonly [kind: string]: Example } = {
  'audit-policy': {
    label: 'Audit policy',
    description: 'valid rules that do not do what their author intended',
    path: 'audit-policies/policy-with-mistakes.yaml',
  },
  'network-policy': {
    label: 'NetworkPolicies',
    description: 'policies with common mistakes, and the pods they select',
    path: 'network-policies/mistakes.yaml',
  },
  rbac: {
    label: 'Roles and bindings',
    description: 'roles that grant less or more than they seem to',
    path: 'rbac/mistakes.yaml',
  },
  'csi-driver': {
    label: 'CSIDrivers',
    description: 'drivers that are rejected, removed or misconfigured',
    path: 'csi-driver/mistakes.yaml',
  },
}

/** Opens an example with mistakes as an untitled file. The walkthrough names a kind; otherwise the user chooses. */
async function showExample(extension: Uri, kind: unknown): Promise<Uri | undefined> {
  const example = (typeof kind === 'string' ? EXAMPLES[kind] : undefined) ?? (await chooseExample())
  if (!example) return undefined
  const bytes = await workspace.fs.readFile(Uri.joinPath(extension, 'examples', example.path))
  // VS Code names an untitled file after its first line, which would be half a comment.
  const content = `\n${new TextDecoder().decode(bytes)}`
  // The walkthrough stays visible. The focus moves first, because VS Code opens an unsaved file in the active group.
  if (typeof kind === 'string') await commands.executeCommand('workbench.action.focusSecondEditorGroup')
  const document =
    workspace.textDocuments.find(open => open.isUntitled && open.getText() === content) ??
    (await workspace.openTextDocument({ language: 'yaml', content }))
  await window.showTextDocument(document)
  return document.uri
}

export async function openExample(extension: Uri, kind: unknown): Promise<void> {
  if (await showExample(extension, kind)) await commands.executeCommand('setContext', 'whichrule.exampleOpened', true)
}

/** No policy is active while the walkthrough is, so its buttons ask about an example. */
export async function explainExample(extension: Uri, kind: unknown): Promise<void> {
  const uri = await showExample(extension, kind)
  if (uri) await commands.executeCommand('whichrule.explain', uri.toString())
}

/** A step of the walkthrough is done when its kind has answered. A command would also count if it is canceled. */
export function completeSteps(explanations: readonly Explanation[]): void {
  for (const { kind } of explanations) commands.executeCommand('setContext', `whichrule.answered.${kind}`, true)
}

const chooseExample = (): Thenable<Example | undefined> =>
  window.showQuickPick(Object.values(EXAMPLES), { title: l10n.t('Select an example') })

export const openWalkthrough = (extension: string): Thenable<void> =>
  commands.executeCommand('workbench.action.openWalkthrough', `${extension}#start`, false)
