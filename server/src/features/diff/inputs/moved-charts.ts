/** A chart whose folder was renamed is still the same chart, and its files are compared with their earlier versions. */

import { memoizeByObject } from '../../../base/memoize.ts'
import { mapVersions, otherVersion, type Version, type Versions } from '../../../objects/changes.ts'
import { type ChartCounterpart, listPackagedFiles } from '../../../workspace/charts/changed-statements.ts'
import { isInsideFolder, toFolderPrefix } from '../../../workspace/files/paths.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import type { ChartRelease } from '../../../workspace/targets/resource.ts'

/** Maps each chart folder that only one version has to that of its namesake in the other version. */
const findMovedFolders = memoizeByObject((snapshots: Versions<Snapshot>): Versions<Map<string, string>> => {
  const charts = mapVersions(version => snapshots[version].project().charts)
  const ownFolders = mapVersions(version =>
    [...charts[version].folders].filter(folder => folder !== '' && !charts[otherVersion(version)].folders.has(folder)),
  )
  return mapVersions(version => {
    const byName = Map.groupBy(
      ownFolders[otherVersion(version)],
      folder => charts[otherVersion(version)].at(folder)?.name,
    )
    return new Map(
      ownFolders[version].map(folder => [folder, byName.get(charts[version].at(folder)?.name)?.[0] ?? folder]),
    )
  })
})

/** Maps a path to the other version, following a chart folder that was renamed. */
export function findPathInOtherVersion(path: string, version: Version, snapshots: Versions<Snapshot>): string {
  const move = [...findMovedFolders(snapshots)[version]].find(([folder]) => isInsideFolder(path, folder))
  return move ? move[1] + path.slice(move[0].length) : path
}

/** Returns the other version of a chart. A release can move to a copy of its chart, so `otherChart` can be in any folder. */
export function findChartCounterpart(
  chart: ChartRelease['chart'],
  version: Version,
  snapshots: Versions<Snapshot>,
  otherChart?: ChartRelease['chart'],
): ChartCounterpart & { exists: boolean } {
  const { fileAt, charts } = snapshots[otherVersion(version)].project()
  const otherFolder = otherChart?.folder ?? findPathInOtherVersion(chart.folder, version, snapshots)
  const toOtherPath = (path: string) =>
    isInsideFolder(path, chart.folder)
      ? toFolderPrefix(otherFolder) + path.slice(toFolderPrefix(chart.folder).length)
      : findPathInOtherVersion(path, version, snapshots)
  const sharedPaths = new Set(chart.files.map(({ path }) => toOtherPath(path)))
  const otherFiles = charts.at(otherFolder)?.files
  const packagedFiles = new Map((otherChart ? listPackagedFiles(otherChart) : []).map(file => [file.path, file]))
  return {
    exists: otherFiles !== undefined,
    textOf: path => (fileAt(toOtherPath(path)) ?? packagedFiles.get(toOtherPath(path)))?.text(),
    furtherTexts: (otherFiles ?? [])
      .filter(({ path, download }) => !download && path.includes('templates/') && !sharedPaths.has(path))
      .map(file => file.text()),
  }
}
