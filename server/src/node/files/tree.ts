import { type Dirent, readdirSync, realpathSync, statSync } from 'node:fs'
import { readFile } from './read-file.ts'

export type FileType = 'file' | 'folder' | 'other'

export type FolderEntry = Pick<Dirent, 'name' | 'isFile' | 'isDirectory'>

/** The disk, or an earlier version of it. Paths are absolute, and links are followed. */
export interface FileTree {
  typeAt(path: string): FileType | undefined
  realPath(path: string): string
  entries(folder: string): FolderEntry[]
  read(path: string, limit: number): Buffer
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
    const stats = statSync(path)
    return stats.isDirectory() ? 'folder' : stats.isFile() ? 'file' : 'other'
  } catch (error) {
    if (NOTHING_THERE.has((error as NodeJS.ErrnoException).code)) return undefined
    throw error
  }
}
