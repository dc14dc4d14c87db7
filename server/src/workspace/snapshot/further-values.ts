/** Lists the values files that someone may pass to a chart, although no target or installer names them. */

import { fileNameOfPath, folderOfPath } from '../../base/file-names.ts'
import { memoize } from '../../base/memoize.ts'
import { createReuse } from '../../base/reuse.ts'
import { concatTask, type Task } from '../../base/task.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { findInstallableChart, type InstallableChart } from '../charts/chart-target.ts'
import { findChartsForValuesFile, fitsChart } from '../charts/values-files.ts'
import { resolvePath } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'
import { isSamplePath } from '../project/test-data.ts'
import { isPlain, usesFile } from '../targets/target.ts'
import type { Snapshot } from './snapshot.ts'

/** Returns the charts that a file has further values for. */
export function* listOwnersOfValues(file: SourceFile, snapshot: Snapshot): Task<Chart[]> {
  const { built, charts, includedCharts } = yield* snapshot.targets()
  const allCharts = [...charts, ...includedCharts].map(({ chart }) => chart)
  const owners = findChartsForValuesFile(file, allCharts, snapshot.project())
  if (owners.length === 0 || snapshot.settings.isIgnored?.(file.uri)) return []
  const isUsed =
    built.some(target => !isPlain(target) && usesFile(target, file.path)) ||
    charts.some(
      ({ definition, plan }) =>
        plan?.usedPaths.has(file.path) ?? definition.values?.some(uri => resolvePath(uri) === file.path),
    )
  return isUsed ? [] : owners
}

const listFittingFiles = ({ project }: Snapshot) =>
  memoize((chart: Chart) => project().files.filter(file => fitsChart(file, chart, project())))

/** Lists the further values files of a chart, including those for its tests. */
export const listAllFurtherValues = (chart: Chart, snapshot: Snapshot): Task<SourceFile[]> =>
  concatTask(snapshot.memo(listFittingFiles)(chart), function* (file) {
    return (yield* listOwnersOfValues(file, snapshot)).some(({ folder }) => folder === chart.folder) ? [file] : []
  })

/** chart-testing looks for its values in a folder ci/. */
export const isSampleValuesFile = (path: string, chartFolder: string, { settings }: Snapshot): boolean =>
  fileNameOfPath(folderOfPath(path)) === 'ci' || isSamplePath(path, settings, chartFolder)

export function* listFurtherValues(chart: Chart, snapshot: Snapshot): Task<SourceFile[]> {
  const files = yield* listAllFurtherValues(chart, snapshot)
  return files.filter(({ path }) => !isSampleValuesFile(path, chart.folder, snapshot))
}

/** Lists a chart once with each of these files. Each has the path of its file. */
export const listValuesVariants = (
  chart: Chart,
  files: readonly SourceFile[],
  snapshot: Snapshot,
): InstallableChart[] =>
  files.flatMap(({ path, uri }) => {
    const definition = { name: path, helm: chart.folder, values: [uri] }
    return findInstallableChart(definition, true, snapshot.project(), snapshot.memo(createReuse)) ?? []
  })

export function* listUnusedValuesVariants({ folder }: Chart, snapshot: Snapshot): Task<InstallableChart[]> {
  const chart = snapshot.project().charts.at(folder)
  return chart ? listValuesVariants(chart, yield* listFurtherValues(chart, snapshot), snapshot) : []
}
