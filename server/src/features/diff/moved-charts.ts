/** A chart whose folder was renamed is still the same chart, and its files are compared with their earlier versions. */

import { mapVersions, otherVersion, type Version, type Versions } from '../../objects/changes.ts'
import type { CounterpartOf } from '../../workspace/charts/changed-statements.ts'
import { isInsideFolder } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'

/** Maps a path to the other version, following a chart folder that was renamed. Charts are matched by name. */
export function findPathInOtherVersion(path: string, version: Version, snapshots: Versions<Snapshot>): string {
  const charts = mapVersions(side => snapshots[side].project().charts)
  const listMoved = (side: Version) =>
    [...charts[side].folders].filter(folder => !charts[otherVersion(side)].folders.has(folder))
  const folder = listMoved(version).find(moved => moved !== '' && isInsideFolder(path, moved))
  if (folder === undefined) return path
  const name = charts[version].at(folder)?.name
  const counterpart = otherVersion(version)
  const otherFolder = listMoved(counterpart).find(moved => moved !== '' && charts[counterpart].at(moved)?.name === name)
  return otherFolder === undefined ? path : otherFolder + path.slice(folder.length)
}

/** Returns a function that reads, for a chart's file in `version`, its text in the other version. */
export function createCounterpartReader(version: Version, snapshots: Versions<Snapshot>): CounterpartOf {
  const { fileAt } = snapshots[otherVersion(version)].project()
  return path => fileAt(findPathInOtherVersion(path, version, snapshots))?.text()
}
