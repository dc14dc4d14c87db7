/**
 * Makes a diff notice that a line was added to or removed from a kustomization's `resources`, even if the listed file
 * exists in both versions.
 */

import { mapVersions, otherVersion, type Version, type Versions } from '../../objects/changes.ts'
import { listKustomizationInputs } from '../../workspace/project/kustomization.ts'
import { readKustomizationFile, type UnlistedPaths } from '../../workspace/project/project.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { findChangedFiles } from './changed-files.ts'

/**
 * Disables each file or folder in the version in which its kustomization does not list it. Without this, a file such as
 * policies/closed.yaml would become a plain file, and would join the cluster again.
 */
export const disableUnlistedFiles = (snapshots: Versions<Snapshot>): Versions<Snapshot> =>
  mapVersions(version => {
    const unlisted = findUnlistedPaths(snapshots, version)
    return unlisted.size > 0 ? snapshots[version].withUnlisted(unlisted) : snapshots[version]
  })

/** Only a kustomization that both versions have counts. The files of a new kustomization may have been applied by hand. */
function findUnlistedPaths(snapshots: Versions<Snapshot>, version: Version): UnlistedPaths {
  const changedKustomizations = findChangedFiles(snapshots, version).flatMap(readKustomizationFile)
  const unlisted = new Map<string, string[]>()
  for (const kustomization of changedKustomizations) {
    const { has, kustomizationAt } = snapshots[version].project()
    const counterpart = snapshots[otherVersion(version)].project().kustomizationAt(kustomization.folder)
    const listed = new Set(listKustomizationInputs(kustomization))
    const paths = (counterpart ? listKustomizationInputs(counterpart) : []).filter(
      path => !listed.has(path) && (has(path) || kustomizationAt(path)),
    )
    if (paths.length > 0) unlisted.set(kustomization.folder, paths)
  }
  return unlisted
}
