import { l10n, type QuickPickItem, Uri, window, workspace } from 'vscode'

interface Example extends QuickPickItem {
  path: string
}

/** Files in examples/, one for each kind. */
const EXAMPLES: readonly Example[] = [
  {
    label: 'Audit policy',
    description: 'valid rules that do not do what their author intended',
    path: 'audit-policies/policy-with-mistakes.yaml',
  },
  {
    label: 'NetworkPolicies',
    description: 'policies with common mistakes, and the pods they select',
    path: 'network-policies/mistakes.yaml',
  },
  {
    label: 'Roles and bindings',
    description: 'roles that grant less or more than they seem to',
    path: 'rbac/mistakes.yaml',
  },
  {
    label: 'CSIDrivers',
    description: 'drivers that are rejected, removed or misconfigured',
    path: 'csi-driver/mistakes.yaml',
  },
]

/** Opens an example with mistakes as an untitled file. */
export async function openExample(extension: Uri): Promise<void> {
  const example = await window.showQuickPick(EXAMPLES, { title: l10n.t('Select an example') })
  if (!example) return
  const bytes = await workspace.fs.readFile(Uri.joinPath(extension, 'examples', example.path))
  // VS Code names an untitled file after its first line, which would be half a comment.
  const content = `\n${new TextDecoder().decode(bytes)}`
  const document =
    workspace.textDocuments.find(open => open.isUntitled && open.getText() === content) ??
    (await workspace.openTextDocument({ language: 'yaml', content }))
  await window.showTextDocument(document)
}
