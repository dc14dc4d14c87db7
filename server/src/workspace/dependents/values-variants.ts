import { createReuse } from '../../base/reuse.ts'
import type { Task } from '../../base/task.ts'
import type { InstallableChart } from '../charts/chart-target.ts'
import { resolvePath } from '../files/paths.ts'
import { isTestValuesFile } from '../project/test-data.ts'
import { findChartsForValuesFile, listValuesVariants } from '../project/values-variants.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'

/** Lists a chart with each values file that someone probably installs it with, although no target names that file. */
export function* listUnusedValuesVariants(
  { folder }: InstallableChart['chart'],
  snapshot: Snapshot,
): Task<InstallableChart[]> {
  const project = snapshot.project()
  const chart = project.charts.at(folder)
  const { charts } = yield* snapshot.targets()
  const usedPaths = charts.flatMap(({ definition }) => definition.values?.map(uri => resolvePath(uri)) ?? [])
  const isNearest = (path: string) => {
    const file = project.fileAt(path)
    return file && findChartsForValuesFile(file, charts, project).some(nearest => nearest.folder === folder)
  }
  return (chart ? listValuesVariants(chart, project, snapshot.memo(createReuse)) : []).filter(
    ({ path }) => !usedPaths.includes(path) && !isTestValuesFile(path, snapshot.settings) && isNearest(path),
  )
}
