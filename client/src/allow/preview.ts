import {
  commands,
  type ExtensionContext,
  l10n,
  type QuickPickItem,
  Range,
  Uri,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode'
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

/** One edit, so that one undo reverts it. The files stay unsaved, and the server gets them as open files. */
export async function applyFiles(files: readonly EditedFile[]): Promise<boolean> {
  const edit = new WorkspaceEdit()
  for (const { uri, before, edits } of files) {
    const target = Uri.parse(uri)
    if (before === undefined) edit.createFile(target)
    for (const {
      range: { start, end },
      newText,
    } of edits)
      edit.replace(target, new Range(start.line, start.character, end.line, end.character), newText)
  }
  const isApplied = (await Promise.all(files.map(isUnchanged))).every(Boolean) && (await workspace.applyEdit(edit))
  const [first] = files
  if (!isApplied) window.showErrorMessage(l10n.t('The edit is not applied, because a file has changed. Try again.'))
  else if (first) {
    const line = first.edits[0]?.range.start.line ?? 0
    await window.showTextDocument(Uri.parse(first.uri), { selection: new Range(line, 0, line, 0) })
  }
  return isApplied
}

/** VS Code gives all lines of a file the same break. */
async function isUnchanged({ uri, before }: EditedFile): Promise<boolean> {
  const now = await workspace.openTextDocument(Uri.parse(uri)).then(
    one => one.getText(),
    () => undefined,
  )
  return now?.replaceAll('\r', '') === before?.replaceAll('\r', '')
}
