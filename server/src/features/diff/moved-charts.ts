/** A chart whose folder was renamed is still the same chart, and its files are compared with their earlier versions. */

import type { Chart } from '../../helm/render/chart.ts'
import { mapVersions, otherVersion, type Version, type Versions } from '../../objects/changes.ts'
import type { ChartCounterpart } from '../../workspace/charts/changed-statements.ts'
import { isInsideFolder, toFolderPrefix } from '../../workspace/files/paths.ts'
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

/** Returns the other version of a chart. A release can move to a copy of its chart, so `otherChart` can be in any folder. */
export function findChartCounterpart(
  chart: Chart,
  version: Version,
  snapshots: Versions<Snapshot>,
  otherChart?: Chart,
): ChartCounterpart & { exists: boolean } {
  const { fileAt, charts } = snapshots[otherVersion(version)].project()
  const otherFolder = otherChart?.folder ?? findPathInOtherVersion(chart.folder, version, snapshots)
  const toOtherPath = (path: string) =>
    isInsideFolder(path, chart.folder)
      ? toFolderPrefix(otherFolder) + path.slice(toFolderPrefix(chart.folder).length)
      : findPathInOtherVersion(path, version, snapshots)
  const sharedPaths = new Set(chart.files.map(({ path }) => toOtherPath(path)))
  const otherFiles = charts.at(otherFolder)?.files
  return {
    exists: otherFiles !== undefined,
    textOf: path => fileAt(toOtherPath(path))?.text(),
    furtherTexts: (otherFiles ?? [])
      .filter(({ path, download }) => !download && path.includes('templates/') && !sharedPaths.has(path))
      .map(file => file.text()),
  }
}
