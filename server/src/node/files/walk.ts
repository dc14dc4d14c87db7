import { sep } from 'node:path'
import type { CheckPath } from './boundary.ts'
import type { FileTree, FileType, FolderEntry } from './tree.ts'

export const PACKAGES_FOLDER = 'node_modules'

/** An entry of a folder. With a `problem` it is not read. */
export interface FoundFile {
  path: string
  /** Otherwise it is a folder, or its type is unknown. */
  isFile: boolean
  problem?: unknown
}

/**
 * All files in a folder and its subfolders, sorted by name, except in .git and node_modules. Follows the links that
 * `checkPath` accepts, and enters each folder once.
 */
export function listFilesBelow(tree: FileTree, top: string, checkPath: CheckPath): FoundFile[] {
  const entered = new Set<string>()
  const skip = (folder: string): FoundFile[] => {
    tree.onSkipped?.(folder)
    return []
  }
  /** `known` is the real path, if no link leads there. */
  const below = (folder: string, known?: string): FoundFile[] => {
    try {
      const real = known ?? tree.realPath(folder)
      if (entered.has(real)) return skip(folder)
      entered.add(real)
      const entries = tree.entries(folder).sort((a, b) => (a.name < b.name ? -1 : 1))
      return entries.flatMap(entry => at(entry, joinChildPath(folder, entry.name), real))
    } catch (problem) {
      return [{ path: folder, isFile: false, problem }]
    }
  }
  const at = (entry: FolderEntry, path: string, realFolder: string): FoundFile[] => {
    const type = typeOf(tree, entry, path)
    if (typeof type === 'object') return [{ path, isFile: false, ...type }]
    const isFile = type === 'file'
    if (!isFile && (type !== 'folder' || entry.name === '.git')) return []
    if (!isFile && entry.name === PACKAGES_FOLDER) return skip(path)
    const problem = entry.isFile() || entry.isDirectory() ? undefined : checkPath(path)
    if (problem) return [{ path, isFile, problem }]
    if (isFile) return [{ path, isFile }]
    return below(path, entry.isDirectory() ? joinChildPath(realFolder, entry.name) : undefined)
  }
  const problem = checkPath(top)
  return problem ? [{ path: top, isFile: false, problem }] : below(top)
}

/** `join` without normalizing, which takes longer than listing a folder. */
export const joinChildPath = (folder: string, name: string): string =>
  (folder.endsWith(sep) ? folder : folder + sep) + name

/** The path of what `listFilesBelow` has found, from its top. */
export const relativePathBelow = (top: string, path: string): string => path.slice(joinChildPath(top, '').length)

/** False also if its type cannot be determined. */
export function isFileAt(tree: FileTree, path: string): boolean {
  try {
    return tree.typeAt(path) === 'file'
  } catch {
    return false
  }
}

/** Some file systems return the type only for the file itself. */
function typeOf(tree: FileTree, entry: FolderEntry, path: string): FileType | { problem: unknown } | undefined {
  if (entry.isFile()) return 'file'
  if (entry.isDirectory()) return 'folder'
  try {
    return tree.typeAt(path)
  } catch (problem) {
    return { problem }
  }
}
