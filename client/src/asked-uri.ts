import { commands, l10n, type TextDocument, type Uri, type WorkspaceFolder, window, workspace } from 'vscode'
import { configurationUriIn } from '../../server/src/lsp/files/shared-uris.ts'
import { isGoDocument, LANGUAGES } from './languages.ts'
import { notify } from './notifications.ts'

/** Where a command asks its question: in a visible manifest or Go file, or else in a folder of the workspace. */
export async function findAskedUri(): Promise<string | undefined> {
  return findVisibleUri() ?? (await chooseFolderUri(window.activeTextEditor?.document.uri))
}

/** A text from a terminal or a log is about the folder that it comes from, whichever manifest is open next to it. */
export async function findUriNear(origin: Uri | undefined): Promise<string | undefined> {
  return workspace.workspaceFolders?.length ? await chooseFolderUri(origin) : await findAskedUri()
}

export const canAskIn = (document: TextDocument): boolean =>
  LANGUAGES.includes(document.languageId) || isGoDocument(document)

const findVisibleUri = (): string | undefined =>
  [window.activeTextEditor, ...window.visibleTextEditors]
    .find(editor => editor && canAskIn(editor.document))
    ?.document.uri.toString()

async function chooseFolderUri(origin: Uri | undefined): Promise<string | undefined> {
  const folder = (origin && workspace.getWorkspaceFolder(origin)) ?? (await chooseFolder())
  return folder && configurationUriIn(folder.uri.toString())
}

async function chooseFolder(): Promise<WorkspaceFolder | undefined> {
  const folders = workspace.workspaceFolders ?? []
  if (folders.length === 0) return void offerWalkthrough()
  if (folders.length === 1) return folders[0]
  return await window.showWorkspaceFolderPick({ placeHolder: l10n.t('Select the folder with the manifests') })
}

async function offerWalkthrough(): Promise<void> {
  const message = l10n.t('Whichrule answers from your manifests. Open their folder first, or try the walkthrough.')
  const chosen = await notify('information', message, l10n.t('Open Walkthrough'))
  if (chosen) await commands.executeCommand('whichrule.openWalkthrough')
}
