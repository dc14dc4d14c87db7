import { FileType, Uri, workspace } from 'vscode'
import type { FindFile } from './named-places.ts'

/** The server names a file by its path in the workspace folder. Without the file of a question, each folder is tried. */
export const createFileFinder =
  (askedUri: string | undefined): FindFile =>
  async name => {
    const ownFolder = askedUri === undefined ? undefined : workspace.getWorkspaceFolder(Uri.parse(askedUri))
    for (const folder of ownFolder ? [ownFolder] : (workspace.workspaceFolders ?? [])) {
      const uri = Uri.joinPath(folder.uri, name)
      const stat = await workspace.fs.stat(uri).then(undefined, () => undefined)
      if (stat && (stat.type & FileType.File) !== 0) return String(uri)
    }
    return undefined
  }
