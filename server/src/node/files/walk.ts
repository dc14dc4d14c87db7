import { type Dirent, readdirSync, realpathSync, statSync } from 'node:fs'
import { isAbsolute, join, relative, sep } from 'node:path'
import { once } from '../../base/memoize.ts'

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
export function filesBelow(top: string, boundary = top): FoundFile[] {
  const entered = new Set<string>()
  const root = once(() => realpathSync(boundary))
  const below = (folder: string): FoundFile[] => {
    try {
      const real = realpathSync(folder)
      if (entered.has(real)) return []
      requireWithin(root(), real)
      entered.add(real)
      const entries = readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))
      return entries.flatMap(entry => at(entry, join(folder, entry.name)))
    } catch (problem) {
      return [{ path: folder, isFile: false, problem }]
    }
  }
  const at = (entry: Dirent, path: string): FoundFile[] => {
    const type = typeOf(entry, path)
    if (typeof type === 'object') return [{ path, isFile: false, ...type }]
    if (type === 'folder') return SKIPPED_FOLDERS.has(entry.name) ? [] : below(path)
    if (type !== 'file') return []
    try {
      if (!entry.isFile()) requireWithin(root(), realpathSync(path))
      return [{ path, isFile: true }]
    } catch (problem) {
      return [{ path, isFile: true, problem }]
    }
  }
  return below(top)
}

function requireWithin(folder: string, path: string): void {
  const way = relative(folder, path)
  if (way.split(sep)[0] === '..' || isAbsolute(way)) throw new OutsideError()
}

/** Whether there is a regular file, and no link leads it out of the folder. */
export function isFileIn(folder: string, path: string): boolean {
  try {
    requireWithin(realpathSync(folder), realpathSync(path))
    return typeAt(path) === 'file'
  } catch {
    return false
  }
}

type FileType = 'file' | 'folder' | 'other'

/** Some file systems return the type only for the file itself. */
function typeOf(entry: Dirent, path: string): FileType | { problem: unknown } | undefined {
  if (entry.isFile()) return 'file'
  if (entry.isDirectory()) return 'folder'
  try {
    return typeAt(path)
  } catch (problem) {
    return { problem }
  }
}

const NOTHING_THERE: ReadonlySet<string | undefined> = new Set(['ENOENT', 'ENOTDIR', 'ELOOP'])

/** undefined if there is no such file, or a broken link. */
export function typeAt(path: string): FileType | undefined {
  try {
    const stats = statSync(path)
    return stats.isDirectory() ? 'folder' : stats.isFile() ? 'file' : 'other'
  } catch (error) {
    if (NOTHING_THERE.has((error as NodeJS.ErrnoException).code)) return undefined
    throw error
  }
}
