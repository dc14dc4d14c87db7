/** Finds the chart archives that an installer's path can mean. */

import { fileNameOfPath, folderOfPath, isArchive } from '../base/file-names.ts'
import { memoizeByObject } from '../base/memoize.ts'
import { canBecomeText, PLACEHOLDER } from '../yaml/placeholder.ts'
import type { ArchiveReference, InstallerFiles } from './plan.ts'

export const listArchives = memoizeByObject(({ files }: InstallerFiles) =>
  files
    .map(({ path }) => path)
    .filter(isArchive)
    .sort(),
)

/** A placeholder at the start of a folder can be any path. If the chart's name is unknown too, no file fits. */
export function toArchiveReference(pattern: string, archives: readonly string[]): ArchiveReference {
  const name = fileNameOfPath(pattern)
  const isAnywhere = folderOfPath(pattern).startsWith(PLACEHOLDER)
  // Nothing is known about the folders before the last "..".
  const folder = isAnywhere ? folderOfPath(pattern).replace(/^.*\/\.\.?(?=\/|$)/s, PLACEHOLDER) : folderOfPath(pattern)
  const fits = (path: string): boolean =>
    canBecomeText(name, fileNameOfPath(path)) && canBecomeText(folder, (isAnywhere ? '/' : '') + folderOfPath(path))
  return { type: 'archive', pattern, paths: isAnywhere && name.startsWith(PLACEHOLDER) ? [] : archives.filter(fits) }
}
