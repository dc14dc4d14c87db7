/** A file next to a chart whose keys are those of its values counts as read by that chart: values-prod.yaml, ci/rbac.yaml. */

import type { ExplainOptions } from '../../api/explanation.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { createReuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Version, Versions } from '../../objects/changes.ts'
import {
  findInstallableChart,
  type InstallableChart,
  toReleaseChoice,
} from '../../workspace/charts/chart-deployment.ts'
import { findShareOfKeys, isValuesFileOf } from '../../workspace/charts/values-files.ts'
import { foldersAround, isInsideFolder } from '../../workspace/gitops/repository.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SourceFile } from '../../workspace/source-file.ts'
import { findChangedFiles } from './changed-files.ts'
import type { ClusterPair } from './cluster-pairs.ts'

/** Each such file that has changed and that no deployment reads, as its chart with this file. */
export function* pairValuesFiles(
  snapshots: Versions<Snapshot>,
  pairs: readonly ClusterPair[],
  options: ExplainOptions,
): Task<ClusterPair[]> {
  const { charts } = yield* snapshots.after.deployments()
  const isRead = (path: string) =>
    pairs.some(({ after }) =>
      after.some(({ source, files }) => source !== 'files' && source !== 'chart' && files.has(path)),
    )
  const isNamed = (path: string) =>
    charts.some(({ definition }) => definition.values?.some(file => resolvePath(file) === path))
  const files = findChangedFiles(snapshots, 'after').filter(({ path }) => !isRead(path) && !isNamed(path))
  const uses = files.flatMap(file =>
    chartsReading(file, charts, snapshots.after).map(({ folder }) => ({ file, folder })),
  )
  return yield* mapTask(
    distinctBy(uses, ({ file, folder }) => `${file.path} ${folder}`),
    function* ({ file, folder }) {
      const deploy = function* (version: Version) {
        const project = snapshots[version].project()
        const values = project.has(file.path) ? [file.uri] : []
        const chart = findInstallableChart({ name: file.path, helm: folder, values }, true, project, createReuse())
        return chart ? [yield* chart.deploy(toReleaseChoice(options))] : []
      }
      return { before: yield* deploy('before'), after: yield* deploy('after') }
    },
  )
}

/** The chart around the file, or else the nearest ones that nothing installs and that know most of its keys. */
function chartsReading(file: SourceFile, installable: readonly InstallableChart[], { project }: Snapshot): Chart[] {
  for (const folder of foldersAround(file.path)) {
    const around = project().charts.at(folder)
    const below = installable.map(({ chart }) => chart).filter(chart => isInsideFolder(chart.folder, folder))
    const reading = (around ? [around] : below).filter(chart => isValuesFileOf(chart, file, project()))
    const best = Math.max(...reading.map(chart => findShareOfKeys(chart, file)))
    if (around || reading.length > 0) return reading.filter(chart => findShareOfKeys(chart, file) === best)
  }
  return []
}

type Chart = InstallableChart['chart']
