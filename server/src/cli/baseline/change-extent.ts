/**
 * Classifies how much the work tree differs from a revision, so that `diff` can avoid reading unchanged files twice.
 */

import { lstatSync, realpathSync } from 'node:fs'
import { mayHaveShebang } from '../../base/file-names.ts'
import type { WorkTree } from './work-tree.ts'

/** What can have changed: nothing, only the contents of regular files, or also which paths exist. */
export type ChangeExtent = 'nothing' | 'contents' | 'paths'

/** A path of the revision that is not a folder. It is absolute. */
export interface TrackedFile {
  path: string
  type: 'file' | 'link' | 'submodule'
}

/**
 * Classifies how the work tree differs from a revision's `files`: 'nothing', only the 'contents' of regular files, or
 * 'paths' if files may have been added or removed. When in doubt, it returns 'paths'.
 */
export function findChangeExtent(
  files: readonly TrackedFile[],
  workTree: WorkTree,
  isUnchanged: (path: string) => boolean,
): ChangeExtent {
  // The paths in a submodule are not known.
  if (files.some(({ type }) => type === 'submodule')) return 'paths'
  const index = workTree.index()
  if (files.length !== index.size || !files.every(({ path }) => index.has(path))) return 'paths'
  const changedFiles = files.filter(({ path }) => !isUnchanged(path))
  if (!changedFiles.every(({ path, type }) => type === 'file' && isRegularFile(path))) return 'paths'
  // An edit can remove a shebang, so that only the revision has the script among its files.
  if (changedFiles.some(({ path }) => mayHaveShebang(path))) return 'paths'
  if (workTree.hasUntrackedFiles()) return 'paths'
  return changedFiles.length === 0 ? 'nothing' : 'contents'
}

/** Returns false for a symbolic link, and for a file below a symbolic link. */
function isRegularFile(path: string): boolean {
  try {
    return lstatSync(path).isFile() && realpathSync(path) === path
  } catch {
    return false
  }
}
