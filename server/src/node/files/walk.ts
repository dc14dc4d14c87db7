import { dirname, sep } from 'node:path'
import {
  GO_VENDOR_FOLDER,
  GO_VENDOR_INDEX,
  isShebangScript,
  isSkippedFolder,
  PACKAGES_FOLDER,
} from '../../base/file-names.ts'
import { type CheckPath, isPathWithin, realPathOf } from './boundary.ts'
import { type FileTree, type FileType, type FolderEntry, readShebangText } from './tree.ts'

/** An entry of a folder. With a `problem` it is not read. */
export interface FoundFile {
  path: string
  /** Otherwise it is a folder, or its type is unknown. */
  isFile: boolean
  mayBeLink?: boolean
  problem?: unknown
}

/** A folder that a search for files has to enter. */
export interface FoundFolder {
  path: string
  /** It is absent for the first folder and for a link, whose real paths the file system has to resolve. */
  realPath?: string
  isFolder: true
}

/**
 * Returns a function that lists one folder, sorted by name. It leaves out .git and folders of dependencies, follows the
 * links that `checkPath` accepts, and lists nothing for a folder that it has already entered by another path. The command
 * line and the language server both search with it, so they find the same files.
 */
export function createFolderLister(
  tree: FileTree,
  checkPath: CheckPath,
): (folder: FoundFolder) => (FoundFile | FoundFolder)[] {
  const enteredRealPaths = new Set<string>()

  function classifyEntry(entry: FolderEntry, path: string, realParent: string): FoundFile | FoundFolder | undefined {
    const type = readEntryType(tree, entry, path)
    if (typeof type === 'object') return { path, isFile: false, problem: type.problem }
    if (type !== 'file' && type !== 'folder') return undefined
    const isFile = type === 'file'
    if (!isFile && hasDependencies(tree, entry.name, path)) {
      tree.onSkipped?.(path, 'dependencies')
      return undefined
    }
    if (!isFile && isSkippedFolder(entry.name)) return undefined
    const mayBeLink = !entry.isFile() && !entry.isDirectory()
    const problem = mayBeLink ? checkPath(path) : undefined
    if (problem) return { path, isFile, problem }
    if (isFile) return { path, isFile, ...(mayBeLink && { mayBeLink }) }
    return { path, isFolder: true, realPath: mayBeLink ? undefined : joinChildPath(realParent, entry.name) }
  }

  return folder => {
    try {
      const realPath = folder.realPath ?? tree.realPath(folder.path)
      if (enteredRealPaths.has(realPath)) {
        tree.onSkipped?.(folder.path, 'duplicate')
        return []
      }
      enteredRealPaths.add(realPath)
      const entries = tree.entries(folder.path).sort((a, b) => (a.name < b.name ? -1 : 1))
      return entries.flatMap(entry => classifyEntry(entry, joinChildPath(folder.path, entry.name), realPath) ?? [])
    } catch (problem) {
      return [{ path: folder.path, isFile: false, problem }]
    }
  }
}

/** Whether a folder is node_modules, or Go's vendor folder. */
const hasDependencies = (tree: FileTree, name: string, path: string): boolean =>
  name === PACKAGES_FOLDER || (name === GO_VENDOR_FOLDER && isFileAt(tree, joinChildPath(path, GO_VENDOR_INDEX)))

/** Lists all files in a folder and its subfolders, in the order of their paths. */
export function listFilesBelow(tree: FileTree, top: string, checkPath: CheckPath): FoundFile[] {
  const problem = checkPath(top)
  if (problem) return [{ path: top, isFile: false, problem }]
  const listFolder = createFolderLister(tree, checkPath)
  const listRecursively = (folder: FoundFolder): FoundFile[] =>
    listFolder(folder).flatMap(entry => ('isFolder' in entry ? listRecursively(entry) : entry))
  return listRecursively({ path: top, isFolder: true })
}

/**
 * Like `listFilesBelow`, but also lists a folder under each link to it. Links inside a linked folder, and links to a folder
 * above them, could multiply the files without limit, so they lead to no further copy.
 */
export function listFilesWithLinks(tree: FileTree, top: string, checkPath: CheckPath): FoundFile[] {
  const listFolder = createFolderLister(tree, checkPath)
  const listLinked = (path: string): FoundFile[] =>
    isPathWithin(realPathOf(tree, path), realPathOf(tree, dirname(path)))
      ? []
      : listFilesBelow(tree, path, checkPath).map(file => ({ ...file, mayBeLink: true }))
  const listRecursively = (folder: FoundFolder): FoundFile[] =>
    listFolder(folder).flatMap(entry => {
      if (!('isFolder' in entry)) return entry
      return entry.realPath === undefined ? listLinked(entry.path) : listRecursively(entry)
    })
  return listRecursively({ path: top, isFolder: true })
}

/** Whether a file is a script without an extension. Only its first bytes are read. */
export const isFoundScript = ({ path, isFile, problem }: FoundFile, tree: FileTree): boolean =>
  isFile && problem === undefined && isShebangScript(path, () => readShebangText(tree, path))

/** `join` without normalizing, which takes longer than listing a folder. */
export const joinChildPath = (folder: string, name: string): string =>
  (folder.endsWith(sep) ? folder : folder + sep) + name

/** Returns a path from `listFilesBelow` relative to `top`. */
export const relativePathBelow = (top: string, path: string): string => path.slice(joinChildPath(top, '').length)

/** False also if its type cannot be determined. */
export function isFileAt(tree: FileTree, path: string): boolean {
  try {
    return tree.typeAt(path) === 'file'
  } catch {
    return false
  }
}

/** Returns an entry's type. Falls back to a stat call for links, and for file systems whose listings have no types. */
function readEntryType(tree: FileTree, entry: FolderEntry, path: string): FileType | { problem: unknown } | undefined {
  if (entry.isFile()) return 'file'
  if (entry.isDirectory()) return 'folder'
  try {
    return tree.typeAt(path)
  } catch (problem) {
    return { problem }
  }
}
