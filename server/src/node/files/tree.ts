import { type Dirent, readdirSync, realpathSync, statSync } from 'node:fs'
import { memoize } from '../../base/memoize.ts'
import { readFile, TooLargeError } from './read-file.ts'

export type FileType = 'file' | 'folder' | 'other'

export type FolderEntry = Pick<Dirent, 'name' | 'isFile' | 'isDirectory'>

/** The disk, or an earlier version of it. Paths are absolute, and links are followed. */
export interface FileTree {
  typeAt(path: string): FileType | undefined
  realPath(path: string): string
  entries(folder: string): FolderEntry[]
  read(path: string, limit: number): Buffer
  /** Whether its content is that of another tree, and so needs no memory of its own. */
  isShared?(path: string): boolean
}

export const DISK: FileTree = {
  typeAt,
  realPath: path => realpathSync(path),
  entries: folder => readdirSync(folder, { withFileTypes: true }),
  read: readFile,
}

const NOTHING_THERE: ReadonlySet<string | undefined> = new Set(['ENOENT', 'ENOTDIR', 'ELOOP'])

/** undefined if there is no such file, or a broken link. */
function typeAt(path: string): FileType | undefined {
  try {
    // Most lookups are for a kustomization or a chart that is not there, and an exception is slow.
    const stats = statSync(path, { throwIfNoEntry: false })
    if (!stats) return undefined
    return stats.isDirectory() ? 'folder' : stats.isFile() ? 'file' : 'other'
  } catch (error) {
    if (NOTHING_THERE.has((error as NodeJS.ErrnoException).code)) return undefined
    throw error
  }
}

/** For a command that reads the files twice, because the baseline takes the unchanged ones from the disk. */
export function readingOnce(tree: FileTree): FileTree {
  const contents = new Map<string, Buffer>()
  return {
    ...tree,
    entries: memoize(tree.entries),
    read(path, limit) {
      const content = contents.get(path) ?? tree.read(path, limit)
      contents.set(path, content)
      if (content.length > limit) throw new TooLargeError(limit)
      return content
    },
  }
}
