import { createPathCheck } from '../files/boundary.ts'
import { describeSystemError } from '../files/read-file.ts'
import { DISK } from '../files/tree.ts'
import { listFilesBelow, relativePathBelow } from '../files/walk.ts'

/**
 * Lists the files in a folder of logs and in its subfolders, relative to it, without hidden ones. Returns undefined if the
 * absolute `path` is not a folder. Throws if the folder has no files, or if a part of it cannot be listed.
 */
export function listLogFolder(path: string): string[] | undefined {
  if (DISK.typeAt(path) !== 'folder') return undefined
  const files = listFilesBelow(DISK, path, createPathCheck(DISK, { named: [path] }))
    .map(file => ({ ...file, name: relativePathBelow(path, file.path) }))
    .filter(({ name }) => !/(?:^|[\\/])\./.test(name))
  const unread = files.find(({ problem }) => problem !== undefined)
  if (unread) throw new Error([unread.name, describeSystemError(unread.problem)].filter(Boolean).join(': '))
  if (files.length === 0) throw new Error('the folder has no files')
  return files.map(({ name }) => name)
}
