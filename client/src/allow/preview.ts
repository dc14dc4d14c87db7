import { commands, type ExtensionContext, l10n, Uri, window, workspace } from 'vscode'
import { PREVIEW_SCHEME } from '../../../server/src/lsp/protocol.ts'
import type { Edit } from './page.ts'

/** Shows the changes of one edit in a tab. In VS Code's refactor preview, each part would have to be checked first. */
export interface EditPreview {
  open(edit: Edit): Promise<void>
  close(): Promise<void>
}

export function createEditPreview(context: ExtensionContext): EditPreview {
  const name = l10n.t('Whichrule: Preview')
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
  const findPreviews = () =>
    window.tabGroups.all.flatMap(({ tabs }) => tabs.filter(({ label }) => label.startsWith(name)))

  async function close(): Promise<void> {
    await window.tabGroups.close(findPreviews(), true)
    texts.clear()
  }

  async function open({ files, objects }: Edit): Promise<void> {
    await close()
    const sides = files.map(({ uri, before, after }) => [
      Uri.parse(uri),
      before === undefined ? undefined : uriOf(uri, before),
      uriOf(uri, after),
    ])
    if (objects !== undefined) sides.push([Uri.parse(NEW_OBJECTS), undefined, uriOf(NEW_OBJECTS, objects)])
    await commands.executeCommand('vscode.changes', name, sides)
  }

  return { open, close }
}

/** The file that a preview shows for objects that have no place in the workspace. */
const NEW_OBJECTS = 'untitled:/New objects.yaml'
