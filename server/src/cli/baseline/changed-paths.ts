/** The list that the accounting of a diff starts from. It has files of any name and size. */

import { basename, dirname } from 'node:path'
import { memoize } from '../../base/memoize.ts'
import { realPathOf } from '../../node/files/boundary.ts'
import { joinChildPath } from '../../node/files/walk.ts'
import { listAllFilesInBothVersions, type ReadVersions } from './both-versions.ts'

/**
 * Lists the files in the folders of PATH that are not in the snapshots, without those that Git knows to be unchanged. The
 * others are only read if they can matter.
 */
export function listOtherChangedPaths(versions: ReadVersions, isInSnapshots: (path: string) => boolean): string[] {
  const { after, baseline } = versions
  const realFolderOf = memoize((folder: string) => realPathOf(after.reader.tree, folder))
  // A link on the way to an unchanged file can lead elsewhere now.
  const isUnchanged = (path: string) =>
    baseline.tree.isShared?.(path) &&
    baseline.tree.realPath(path) === joinChildPath(realFolderOf(dirname(path)), basename(path))
  const files = after.paths.flatMap(folder => listAllFilesInBothVersions(folder, versions))
  const paths = new Set(files.filter(({ isFile }) => isFile).map(({ path }) => path))
  return [...paths].filter(path => !isInSnapshots(path) && !isUnchanged(path))
}
