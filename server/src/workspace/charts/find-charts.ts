/** Finds the charts among the files. Nothing is parsed before a chart is needed. */

import type { RemoteChart } from '../../api/download.ts'
import { CHART_FILE, isChartFile } from '../../base/file-names.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import type { ChartFiles, LoadFailure } from '../../helm/load/load.ts'
import type { RepositoryBudget } from '../../helm/model/repository-budget.ts'
import { type Chart, loadHelmChart, loadPackagedChart } from '../../helm/render/chart.ts'
import type { Downloads } from '../files/downloads.ts'
import { listPathPrefixes, resolvePath, toFolderPrefix } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'

export interface Charts {
  /** The folders with a Chart.yaml. */
  folders: ReadonlySet<string>
  /** Loads the chart in a folder. Returns the same instance until its files change. */
  at(folder: string): Chart | undefined
  /** Loads a .tgz file. Returns the same chart until the file changes. */
  packaged(archive: SourceFile): Chart | LoadFailure
  /** Loads a remote chart. Returns undefined if it was not downloaded. */
  downloaded(source: RemoteChart | undefined): Chart | undefined
  /** Checks whether only Helm reads the file. Other files in a chart's folder can be plain manifests. */
  isOfChart(path: string): boolean
  budget: RepositoryBudget
}

const OF_CHART = /^(?:templates\/|crds\/|Chart\.yaml$|values\.yaml$)/

/**
 * Removes the files of nested charts from the paths that Flux or Argo CD applies from a folder. If the folder itself is
 * in a chart's templates/ or crds/, its files are applied as plain manifests, so they all stay.
 */
export const withoutNestedCharts = (paths: string[], folder: string, { isOfChart }: Charts): string[] =>
  isOfChart(toFolderPrefix(folder)) ? paths : paths.filter(path => !isOfChart(path))

/**
 * Indexes the folders with a Chart.yaml. A chart is loaded on first use and keeps its identity until one of its files
 * changes, so its renderings stay cached.
 */
export function findCharts(
  files: ReadonlyMap<string, SourceFile>,
  downloads: Downloads,
  reuse: Reuse,
  budget: RepositoryBudget,
): Charts {
  const chartFiles = [...files.values()].filter(({ path }) => isChartFile(path))
  const paths = chartFiles.length > 0 ? [...files.keys()] : []
  const {
    folders,
    isOfChart,
    pathsBelow,
    loaded: chartCache,
  } = reuse('paths of charts', [...paths, ...chartFiles], () => indexChartPaths(paths))
  const source: ChartFiles = {
    budget,
    at: path => files.get(path) ?? downloads.fileAt(path),
    below: memoize(folder => downloads.filesIn(folder) ?? pathsBelow(folder).flatMap(path => files.get(path) ?? [])),
    charts: () => chartFiles,
    downloaded: downloads.folderOf,
  }
  const load = memoize((folder: string) => {
    const cachedChart = chartCache.get(folder)
    if (cachedChart?.budget === budget && cachedChart.files.every(file => source.at(file.path) === file))
      return cachedChart
    const reloadedChart = loadHelmChart(folder, source)
    const chart = reloadedChart && reuse(`chart ${folder}`, [budget, ...reloadedChart.files], () => reloadedChart)
    chartCache.set(folder, chart)
    return chart
  })
  return {
    folders,
    at: folder => (folders.has(folder) || downloads.fileAt(`${folder}/${CHART_FILE}`) ? load(folder) : undefined),
    packaged: memoizeByObject((archive: SourceFile) => {
      const chart = loadPackagedChart(archive, source)
      return 'reason' in chart ? chart : reuse(`chart ${archive.path}`, [budget, ...chart.files], () => chart)
    }),
    downloaded(remote) {
      const folder = downloads.folderOf(remote)
      return folder === undefined ? undefined : load(folder)
    },
    isOfChart: path => isOfChart(path) || downloads.isOfChart(path),
    budget,
  }
}

/**
 * Finds the folders of charts, and the files that belong to each. This index is kept until a path or a Chart.yaml
 * changes. Without it, a keystroke would load every chart of a repository.
 */
function indexChartPaths(paths: readonly string[]) {
  const folders = new Set(paths.filter(isChartFile).map(path => resolvePath(path, '..')))
  const listEnclosingCharts = (path: string) => ['', ...listPathPrefixes(path)].filter(folder => folders.has(folder))
  return {
    folders,
    loaded: new Map<string, Chart | undefined>(),
    isOfChart: memoize(
      (path: string) =>
        folders.size > 0 &&
        listEnclosingCharts(path).some(folder => OF_CHART.test(path.slice(toFolderPrefix(folder).length))),
    ),
    pathsBelow: memoize((folder: string) => {
      const prefix = toFolderPrefix(folder)
      return paths.filter(path => path.startsWith(prefix) && !path.startsWith('../', prefix.length))
    }),
  }
}

/** Finds the folders of the charts that are neither libraries nor subcharts. */
export function* findTopCharts({ folders, at }: Charts): Task<string[]> {
  const subchartFolders = new Set(yield* flatMapTask(folders, folder => at(folder)?.subchartFolders ?? []))
  return [...folders].filter(folder => !subchartFolders.has(folder) && at(folder)?.isLibrary === false)
}
