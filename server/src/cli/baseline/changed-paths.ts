/**
 * Lists possibly changed files of any name and size. unread-changes.ts uses the list to verify that a diff missed
 * nothing.
 */

import { basename, dirname } from 'node:path'
import { memoize } from '../../base/memoize.ts'
import { realPathOf } from '../../node/files/boundary.ts'
import { joinChildPath } from '../../node/files/walk.ts'
import { listAllFilesInBothVersions, type ReadVersions } from './both-versions.ts'

/**
 * Lists the files in the input folders that the analysis did not load, except those that Git knows to be unchanged. The
 * caller only reads a listed file if it can matter.
 */
export function listOtherChangedPaths(versions: ReadVersions, isInSnapshots: (path: string) => boolean): string[] {
  const { after, baseline } = versions
  const realFolderOf = memoize((folder: string) => realPathOf(after.reader.tree, folder))
  // The file can be unchanged while a symbolic link in its path now points elsewhere.
  const isUnchanged = (path: string) =>
    baseline.tree.isShared?.(path) &&
    baseline.tree.realPath(path) === joinChildPath(realFolderOf(dirname(path)), basename(path))
  const files = after.paths.flatMap(folder => listAllFilesInBothVersions(folder, versions))
  const paths = new Set(files.filter(({ isFile }) => isFile).map(({ path }) => path))
  return [...paths].filter(path => !isInSnapshots(path) && !isUnchanged(path))
}
