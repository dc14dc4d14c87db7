/**
 * Lists possibly changed files of any name and size. unread-changes.ts uses the list to verify that a diff missed
 * nothing.
 */

import { basename, dirname, join } from 'node:path'
import { memoize } from '../../base/memoize.ts'
import { isPathWithin, realPathOf } from '../../node/files/boundary.ts'
import { joinChildPath } from '../../node/files/walk.ts'
import { listAllFilesInBothVersions, type ReadVersions } from './both-versions.ts'

/**
 * Lists the files in the input folders that the analysis did not load, except those that Git knows to be unchanged. The
 * caller only reads a listed file if it can matter.
 */
export function listOtherChangedPaths(versions: ReadVersions, isInSnapshots: (path: string) => boolean): string[] {
  return (listEditedPaths(versions) ?? searchChangedPaths(versions)).filter(path => !isInSnapshots(path))
}

/** Saves searching both versions if the input is the whole repository. Like the search, it leaves out skipped folders. */
function listEditedPaths({ after, baseline, skippedFolders }: ReadVersions): string[] | undefined {
  const [root, ...otherInputs] = after.paths
  if (root === undefined || otherInputs.length > 0) return undefined
  const isSkipped = (path: string) => skippedFolders.keys().some(folder => isPathWithin(folder, path))
  return baseline
    .listEditedFiles()
    ?.map(path => join(root, path))
    .filter(path => !isSkipped(path))
}

function searchChangedPaths(versions: ReadVersions): string[] {
  const { after, baseline } = versions
  const realFolderOf = memoize((folder: string) => realPathOf(after.reader.tree, folder))
  // The file can be unchanged while a symbolic link in its path now points elsewhere.
  const isUnchanged = (path: string) =>
    baseline.tree.isShared?.(path) &&
    baseline.tree.realPath(path) === joinChildPath(realFolderOf(dirname(path)), basename(path))
  const files = after.paths.flatMap(folder => listAllFilesInBothVersions(folder, versions))
  const paths = new Set(files.filter(({ isFile }) => isFile).map(({ path }) => path))
  return [...paths].filter(path => !isUnchanged(path))
}
