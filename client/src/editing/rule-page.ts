import { commands, Uri, window } from 'vscode'

/** The address that opens a rule's page inside VS Code, for links anywhere. */
export const rulePageUri = (rule: string): Uri =>
  Uri.from({ scheme: 'command', path: 'whichrule.openRule', query: JSON.stringify([rule]) })

const RULE = /^[a-z]+\/[a-z-]+$/

/** The rendered page from the package. Without an id, the list of all rules. */
export async function openRulePage(extension: Uri, id?: string): Promise<void> {
  const page = Uri.joinPath(extension, 'docs/rules', id !== undefined && RULE.test(id) ? `${id}.md` : 'README.md')
  try {
    await commands.executeCommand('markdown.showPreview', page)
  } catch {
    // Markdown's preview is also an extension, and can be disabled.
    await window.showTextDocument(page, { preview: false })
  }
}
