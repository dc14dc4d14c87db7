import { commands, type ExtensionContext, l10n, type QuickPickItem, Uri, window, workspace } from 'vscode'
import { type EditedFile, PREVIEW_SCHEME } from '../../../server/src/lsp/protocol.ts'

/** A row cuts off long text, so the side effects and the danger have their own line. */
export function itemOf(title: string): QuickPickItem {
  const [label = '', ...rest] = title.split('. ')
  return { label, detail: rest.toReversed().join('. ') }
}

/** Shows the changes and asks whether to apply them. In VS Code's refactor preview, each part would have to be checked first. */
export function createPreview(context: ExtensionContext): (title: string, files: EditedFile[]) => Promise<boolean> {
  const texts = new Map<string, string>()
  let count = 0
  const provideTextDocumentContent = ({ query }: Uri) => texts.get(query) ?? ''
  context.subscriptions.push(
    workspace.registerTextDocumentContentProvider(PREVIEW_SCHEME, { provideTextDocumentContent }),
  )
  const uriOf = (file: string, text: string) => {
    texts.set(`${++count}`, text)
    return Uri.parse(file).with({ scheme: PREVIEW_SCHEME, query: `${count}` })
  }
  return async (title, files) => {
    const name = l10n.t('Whichrule: Preview')
    const sides = files.map(({ uri, before, after }) => [
      Uri.parse(uri),
      before === undefined ? undefined : uriOf(uri, before),
      uriOf(uri, after),
    ])
    await commands.executeCommand('vscode.changes', name, sides)
    const placeHolder = l10n.t('Press Enter to apply this edit, or Escape to cancel')
    const chosen = await window.showQuickPick([itemOf(title)], { placeHolder, ignoreFocusOut: true })
    const { tabGroups } = window
    await tabGroups.close(tabGroups.all.flatMap(({ tabs }) => tabs.filter(({ label }) => label.startsWith(name))))
    texts.clear()
    return chosen !== undefined
  }
}
