import { FileType, Uri, workspace } from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { isManifestFileName, SKIPPED_FOLDERS_GLOB } from '../../../server/src/base/file-names.ts'
import { mayHaveRole } from '../../../server/src/lsp/files/file-kinds.ts'
import { configurationUriIn } from '../../../server/src/lsp/files/shared-uris.ts'
import { createWorkspaceFiles, type FileAccess } from './files.ts'

/** Answers the server's questions about files, which it only asks if it cannot read them itself. */
export function handleFileRequests(client: BaseLanguageClient): void {
  const files = createWorkspaceFiles(access)
  client.onRequest('whichrule/files', async () => ({ uris: await files.list() }))
  client.onRequest('whichrule/file', ({ uri }: { uri: string }): Promise<unknown> => files.read(uri))
}

/** Reads saved manifests until one has a role. */
export async function hasSavedRole(): Promise<boolean> {
  const files = createWorkspaceFiles(access)
  for (const uri of (await files.list()).filter(isManifestFileName)) {
    const content = await files.read(uri).catch(() => null)
    if (content && 'text' in content && mayHaveRole(content.text)) return true
  }
  return false
}

/**
 * Whether a saved .whichrule.yaml that `isEnabled` accepts may have expectations. The top folders are read first,
 * because a file system without search never finds anything.
 */
export async function hasSavedExpectations(isEnabled: (uri: Uri) => boolean): Promise<boolean> {
  const files = createWorkspaceFiles(access)
  async function hasAny(uris: readonly string[]): Promise<boolean> {
    const enabledUris = uris.filter(uri => isEnabled(Uri.parse(uri)))
    const contents = await Promise.all(enabledUris.map(uri => files.read(uri).catch(() => null)))
    return contents.some(content => content && 'text' in content && /^[^#\n]*\bexpect\b/m.test(content.text))
  }
  if (await hasAny(access.folders().map(configurationUriIn))) return true
  return await hasAny(await access.find(configurationUriIn('**'), SKIPPED_FOLDERS_GLOB).catch(() => []))
}

const access: FileAccess = {
  find: async (include, exclude, most) => (await workspace.findFiles(include, exclude, most)).map(String),
  folders: () => (workspace.workspaceFolders ?? []).map(({ uri }) => uri.toString()),
  entries: async folder => {
    const parent = Uri.parse(folder, true)
    const entries = await workspace.fs.readDirectory(parent)
    return entries.map(([name, type]) => ({
      name,
      uri: Uri.joinPath(parent, name).toString(),
      // A link to a folder can lead to a loop.
      isFolder: type === FileType.Directory,
    }))
  },
  bytes: async uri => (await workspace.fs.stat(Uri.parse(uri, true))).size,
  read: async uri => await workspace.fs.readFile(Uri.parse(uri, true)),
}
