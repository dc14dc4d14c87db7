import type { Reuse } from '../../base/reuse.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { findInstallableChart, type InstallableChart } from '../charts/chart-target.ts'
import { findShareOfKeys, isValuesFileOf } from '../charts/values-files.ts'
import { isInsideFolder, listAncestorFolders } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'
import type { Project } from './project.ts'

/** Lists a chart once with each of its further values files, such as values-prod.yaml. Each has the path of that file. */
export const listValuesVariants = (chart: Chart, project: Project, reuse: Reuse): InstallableChart[] =>
  project.files
    .filter(file => isValuesFileOf(chart, file, project))
    .flatMap(
      ({ path, uri }) =>
        findInstallableChart({ name: path, helm: chart.folder, values: [uri] }, true, project, reuse) ?? [],
    )

/**
 * Finds the charts that a values file probably belongs to: the chart that contains the file, or else the nearest
 * charts that define the largest share of its keys.
 */
export function findChartsForValuesFile(
  file: SourceFile,
  installable: readonly InstallableChart[],
  project: Project,
): Chart[] {
  for (const folder of listAncestorFolders(file.path)) {
    const enclosingChart = project.charts.at(folder)
    const nestedCharts = installable.map(({ chart }) => chart).filter(chart => isInsideFolder(chart.folder, folder))
    const matchingCharts = (enclosingChart ? [enclosingChart] : nestedCharts).filter(chart =>
      isValuesFileOf(chart, file, project),
    )
    const largestShare = Math.max(...matchingCharts.map(chart => findShareOfKeys(chart, file)))
    if (enclosingChart || matchingCharts.length > 0)
      return matchingCharts.filter(chart => findShareOfKeys(chart, file) === largestShare)
  }
  return []
}
