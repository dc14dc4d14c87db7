import { isAbsolute, join, relative, sep } from 'node:path'
import { once } from '../../base/memoize.ts'
import type { FileTree, FileType, FolderEntry } from './tree.ts'

const SKIPPED_FOLDERS: ReadonlySet<string> = new Set(['.git', 'node_modules'])

/** An entry of a folder. With a `problem` it is not read. */
export interface FoundFile {
  path: string
  /** Otherwise it is a folder, or its type is unknown. */
  isFile: boolean
  problem?: unknown
}

/** A repository can contain a link to any folder of the computer, which must not be read, or even fixed, with the repository. */
export class OutsideError extends Error {
  constructor() {
    super('it is a link to a place outside the folder')
  }
}

/**
 * All files in a folder and its subfolders, sorted by name, except in .git and node_modules. Follows links within `boundary`,
 * and enters each folder once.
 */
export function filesBelow(tree: FileTree, top: string, boundary = top): FoundFile[] {
  const entered = new Set<string>()
  const root = once(() => tree.realPath(boundary))
  const below = (folder: string): FoundFile[] => {
    try {
      const real = tree.realPath(folder)
      if (entered.has(real)) return []
      requireWithin(root(), real)
      entered.add(real)
      const entries = tree.entries(folder).sort((a, b) => (a.name < b.name ? -1 : 1))
      return entries.flatMap(entry => at(entry, join(folder, entry.name)))
    } catch (problem) {
      return [{ path: folder, isFile: false, problem }]
    }
  }
  const at = (entry: FolderEntry, path: string): FoundFile[] => {
    const type = typeOf(tree, entry, path)
    if (typeof type === 'object') return [{ path, isFile: false, ...type }]
    if (type === 'folder') return SKIPPED_FOLDERS.has(entry.name) ? [] : below(path)
    if (type !== 'file') return []
    try {
      if (!entry.isFile()) requireWithin(root(), tree.realPath(path))
      return [{ path, isFile: true }]
    } catch (problem) {
      return [{ path, isFile: true, problem }]
    }
  }
  return below(top)
}

export function isWithin(folder: string, path: string): boolean {
  const way = relative(folder, path)
  return way.split(sep)[0] !== '..' && !isAbsolute(way)
}

function requireWithin(folder: string, path: string): void {
  if (!isWithin(folder, path)) throw new OutsideError()
}

/** Whether there is a regular file, and no link leads it out of the folder. */
export function isFileIn(tree: FileTree, folder: string, path: string): boolean {
  try {
    requireWithin(tree.realPath(folder), tree.realPath(path))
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
