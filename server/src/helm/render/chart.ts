import type { RemoteChart } from '../../api/download.ts'
import type { Task } from '../../base/task.ts'
import { compareSemanticVersions, parseSemanticVersion } from '../../kubernetes/helm-constraint.ts'
import {
  type ChartFiles,
  createChartLoader,
  type LoadedChart,
  type LoadFailure,
  loadChartArchive,
  loadChartFolder,
} from '../load/load.ts'
import type { Dependency } from '../load/metadata.ts'
import type { RepositoryBudget } from '../model/repository-budget.ts'
import type { ChartFile, Release, Rendering } from '../model/types.ts'
import { renderLoadedChart } from './render.ts'

export interface Chart {
  folder: string
  name: string
  isLibrary: boolean
  /**
   * The folders of all transitive subcharts from charts/ or file://. Excludes archives and borrowed charts (see
   * `isBorrowed`).
   */
  subchartFolders: readonly string[]
  /** The subchart folders that are unpacked copies of a remote chart, as opposed to local source. */
  vendoredFolders: readonly string[]
  /** The names and aliases of its dependencies, at any depth. */
  dependencies: readonly string[]
  /** The missing dependencies that can be downloaded, even if the values disable them. */
  missingSources: readonly { dependency: string; source: RemoteChart }[]
  /** Every file that rendering can read. The chart is unchanged as long as these files are. */
  files: readonly ChartFile[]
  loaded: LoadedChart
  budget: RepositoryBudget
}

/**
 * Loads a chart and its subcharts without parsing templates or values. Returns undefined if the folder has no
 * Chart.yaml.
 */
export function loadHelmChart(folder: string, files: ChartFiles): Chart | undefined {
  const loader = createChartLoader(files)
  const rootChart = loadChartFolder(loader, folder, { parents: [], isBorrowed: false })
  return 'reason' in rootChart ? undefined : toChart(rootChart, loader)
}

/** Like `loadHelmChart`, for a .tgz file. Its path takes the place of the chart's folder. */
export function loadPackagedChart(archive: ChartFile, files: ChartFiles): Chart | LoadFailure {
  const loader = createChartLoader(files)
  const rootChart = loadChartArchive(loader, archive)
  return 'reason' in rootChart ? rootChart : toChart(rootChart, loader)
}

function toChart(rootChart: LoadedChart, { read, repository }: ReturnType<typeof createChartLoader>): Chart {
  const charts = [rootChart]
  // The loop also visits the appended charts, so it collects subcharts at every depth.
  for (const { subcharts } of charts) charts.push(...subcharts)
  const subcharts = charts.slice(1)
  const dependencyNames = [
    ...charts.flatMap(chart => chart.dependencies.flatMap(({ name, key }) => [name, key])),
    ...subcharts.map(({ name }) => name),
  ]
  return {
    folder: rootChart.folder,
    name: rootChart.name,
    isLibrary: rootChart.isLibrary,
    subchartFolders: [
      ...new Set(subcharts.flatMap(chart => (chart.isBorrowed || chart.isArchived ? [] : chart.folder))),
    ],
    vendoredFolders: charts.flatMap(listVendoredSubcharts).map(chart => chart.folder),
    dependencies: [...new Set(dependencyNames)],
    missingSources: charts.flatMap(({ missing }) =>
      [...missing].flatMap(([dependency, { remote }]) => (remote ? { dependency, source: remote } : [])),
    ),
    files: [...read],
    loaded: rootChart,
    budget: repository.budget,
  }
}

export const isRemoteDependency = ({ repository }: Dependency): boolean =>
  repository !== '' && !repository.startsWith('file://')

const listVendoredSubcharts = ({ subcharts, dependencies }: LoadedChart): LoadedChart[] =>
  subcharts.filter(
    ({ name, isBorrowed, isArchived }) =>
      !isBorrowed &&
      !isArchived &&
      dependencies.some(dependency => dependency.name === name && isRemoteDependency(dependency)),
  )

/** Never throws. */
export const renderChart = (chart: Chart, release: Release): Task<Rendering> =>
  renderLoadedChart(chart.loaded, release, chart.budget)

/** Positive if the first is newer; 0 if a version is not a semantic one. */
export function compareChartVersions(a: Chart, b: Chart): number {
  const first = parseSemanticVersion(a.loaded.version)
  const second = parseSemanticVersion(b.loaded.version)
  return first && second ? compareSemanticVersions(first, second) : 0
}
