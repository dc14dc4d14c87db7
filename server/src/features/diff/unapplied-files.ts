/** Makes a diff notice that a file is applied in only one version, even if it exists in both. */

import type { Task } from '../../base/task.ts'
import { mapVersions, otherVersion, type Version, type Versions } from '../../objects/changes.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { isEnabled, isEntryPoint, isPlain, type Target } from '../../workspace/targets/target.ts'
import { findParkedFiles } from './switched-applications.ts'

/**
 * Marks each file in the version in which its kustomization or entry point does not apply it. Otherwise the folder of a
 * deleted Application would become a target of its own, and seem to be installed anew.
 */
export function* markUnappliedFiles(written: Versions<Snapshot>): Task<Versions<Snapshot>> {
  const parkedFiles = yield* findParkedFiles(written)
  const snapshots = mapVersions(version => withUnapplied(written[version], parkedFiles[version]))
  const builds = { before: yield* listBuilds(snapshots.before), after: yield* listBuilds(snapshots.after) }
  return mapVersions(version => {
    const paths = builds[otherVersion(version)].flatMap(target => {
      const lostFiles = findLostFiles(target, builds[version])
      // A moved file that Flux or Argo CD no longer reaches is not applied. One that leaves an overlay may be applied by hand.
      return isEntryPoint(target) ? [...lostFiles, ...findMovedFiles(lostFiles, version, snapshots)] : lostFiles
    })
    const existingPaths = paths.filter(written[version].project().has)
    return existingPaths.length > 0
      ? withUnapplied(written[version], parkedFiles[version], existingPaths)
      : snapshots[version]
  })
}

function withUnapplied(
  snapshot: Snapshot,
  parkedFiles: readonly string[],
  otherFiles: readonly string[] = [],
): Snapshot {
  const paths = new Set([...parkedFiles, ...otherFiles])
  return paths.size > 0 ? snapshot.withUnapplied({ paths, parkedPaths: new Set(parkedFiles) }) : snapshot
}

function* listBuilds(snapshot: Snapshot): Task<Target[]> {
  const { built } = yield* snapshot.targets()
  return built.filter(target => isEntryPoint(target) || (isEnabled(target) && !isPlain(target)))
}

/**
 * Lists the files of a target that its counterparts in the other version lack. Without a counterpart there are none, because
 * the files of a new kustomization, or of the first entry point, may have been applied by hand.
 */
function findLostFiles(target: Target, otherBuilds: readonly Target[]): string[] {
  const counterparts = otherBuilds.filter(build =>
    isEntryPoint(target) ? isEntryPoint(build) : build.path === target.path,
  )
  if (counterparts.length === 0 || counterparts.includes(target)) return []
  return [...target.files].filter(path => !counterparts.some(({ files }) => files.has(path)))
}

/** Finds where `version` has those of the other version's files that it lacks, by their unchanged text. */
function findMovedFiles(paths: readonly string[], version: Version, snapshots: Versions<Snapshot>): string[] {
  const project = snapshots[version].project()
  const otherProject = snapshots[otherVersion(version)].project()
  const texts = new Set(paths.filter(path => !project.has(path)).map(path => otherProject.fileAt(path)?.text()))
  if (texts.size === 0) return []
  return project.files.filter(file => !otherProject.has(file.path) && texts.has(file.text())).map(({ path }) => path)
}
