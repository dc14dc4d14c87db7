/** With Git LFS, a commit has a pointer in place of a file, and the work tree has the file itself. */

import { createHash } from 'node:crypto'
import { LFS_POINTER_START } from '../../base/git-lfs.ts'

/** Returns the pointer that Git LFS commits for this content. Its specification allows only one spelling. */
export function toLfsPointer(content: Buffer): Buffer {
  const hash = createHash('sha256').update(content).digest('hex')
  return Buffer.from(`${LFS_POINTER_START}oid sha256:${hash}\nsize ${content.length}\n`)
}

export const isLfsPointerTo = (pointer: Buffer, content: Buffer): boolean =>
  pointer.toString('latin1', 0, LFS_POINTER_START.length) === LFS_POINTER_START && pointer.equals(toLfsPointer(content))
