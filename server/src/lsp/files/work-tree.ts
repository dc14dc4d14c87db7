import { folderPath, isInsideFolder, relativePath, resolvePath } from '../../workspace/files/paths.ts'
import { type SourceFile, withUri } from '../../workspace/files/source-file.ts'
import type { WorkTree } from '../../workspace/files/work-tree.ts'
import type { Environment } from './environment.ts'
import { uriNextTo } from './file-kinds.ts'
import { configurationUriIn } from './shared-uris.ts'

interface WorkTreeRoot {
  uri: string
  hasGit: boolean
}

/**
 * Opens the repository of a group of files. The stored files take precedence over the disk, because they have the unsaved
 * texts. Without Git, the root is an open folder, whose files are all stored.
 */
export function openEditorWorkTree(
  root: WorkTreeRoot,
  storedFiles: ReadonlyMap<string, SourceFile>,
  host: Environment,
): WorkTree {
  const rootPath = folderPath(root.uri)
  const disk = host.openDiskTree?.(root.uri)
  const nameOf = (uri: string) =>
    isInsideFolder(resolvePath(uri), rootPath) ? relativePath(rootPath, resolvePath(uri)) : undefined
  return {
    hasGit: root.hasGit,
    nameOf,
    uriOf: name => uriNextTo(configurationUriIn(root.uri), name),
    lookUp: name => disk?.lookUp(name),
    scan() {
      const stored = [...storedFiles.values()].flatMap(file => {
        const name = nameOf(file.uri)
        return name === undefined || file.unreadReason !== undefined ? [] : withUri(file, name)
      })
      const names = new Set(stored.map(({ path }) => path))
      const { files = [], realNames = new Map() } = (root.hasGit && disk?.scan()) || {}
      return { files: [...stored, ...files.filter(({ path }) => !names.has(path))], realNames }
    },
  }
}
