import { commands, type ExtensionContext, l10n, type QuickPickItem, Uri, window, workspace } from 'vscode'
import { type AllowResult, PREVIEW_SCHEME } from '../../../server/src/lsp/protocol.ts'
import { serializeRuns } from '../serially.ts'

type Edit = AllowResult['edits'][number]

/**
 * A row cuts off long text, and the titles of two edits often differ only at their ends. So the second line begins with the
 * files, and goes on with the danger and the side effects.
 */
function toEditQuickPickItem({ title, files, objects }: Edit): QuickPickItem {
  const [label = '', ...sentences] = title.split('. ')
  const fileNames = files.map(({ uri }) => Uri.parse(uri).path.split('/').at(-1))
  const places = objects === undefined ? fileNames : [...fileNames, l10n.t('New objects')]
  return { label, detail: [places.join(', '), ...sentences.toReversed()].join(' · ') }
}

/**
 * Lists the edits, and shows the changes of the one that is active. Returns the one to apply. In VS Code's refactor preview,
 * each part would have to be checked first.
 */
export function createEditPreview(context: ExtensionContext): (edits: readonly Edit[]) => Promise<Edit | undefined> {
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

  async function showChanges({ files, objects }: Edit): Promise<void> {
    const sides = files.map(({ uri, before, after }) => [
      Uri.parse(uri),
      before === undefined ? undefined : uriOf(uri, before),
      uriOf(uri, after),
    ])
    if (objects !== undefined) sides.push([Uri.parse(NEW_OBJECTS), undefined, uriOf(NEW_OBJECTS, objects)])
    await window.tabGroups.close(findPreviews(), true)
    await commands.executeCommand('vscode.changes', name, sides)
  }

  return async edits => {
    if (edits.length === 0) return undefined
    const chosen = await pickEdit(edits, showChanges)
    await window.tabGroups.close(findPreviews())
    texts.clear()
    return chosen
  }
}

/** The file that a preview shows for objects that have no place in the workspace. */
const NEW_OBJECTS = 'untitled:/New objects.yaml'

async function pickEdit(edits: readonly Edit[], showChanges: (edit: Edit) => Promise<void>): Promise<Edit | undefined> {
  const picker = window.createQuickPick<QuickPickItem & { edit: Edit }>()
  picker.items = edits.map(edit => ({ ...toEditQuickPickItem(edit), edit }))
  picker.placeholder =
    edits.length > 1
      ? l10n.t('Press Enter to apply this edit, or the arrow keys to see another')
      : l10n.t('Press Enter to apply this edit, or Escape to cancel')
  picker.ignoreFocusOut = true
  let shown: Edit | undefined
  const showActive = serializeRuns(async () => {
    const edit = picker.activeItems[0]?.edit ?? edits[0]
    if (!edit || edit === shown) return
    shown = edit
    await showChanges(edit)
    // The preview takes the focus when it opens.
    await commands.executeCommand('workbench.action.focusQuickOpen')
  })
  await showActive()
  picker.onDidChangeActive(showActive)
  const chosen = await new Promise<Edit | undefined>(resolve => {
    picker.onDidAccept(() => resolve(picker.activeItems[0]?.edit))
    picker.onDidHide(() => resolve(undefined))
    picker.show()
  })
  // A preview that is still opening would otherwise stay open.
  await showActive()
  picker.dispose()
  return chosen
}
