/** A file next to a chart whose keys are those of its values counts as read by that chart: values-prod.yaml, ci/rbac.yaml. */

import type { ExplainOptions } from '../../api/explanation.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Version, Versions } from '../../objects/changes.ts'
import {
  findInstallableChart,
  type InstallableChart,
  toReleaseChoice,
} from '../../workspace/charts/chart-deployment.ts'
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
  const files = findChangedFiles(snapshots, 'after').filter(
    file =>
      /\.ya?ml$/.test(file.path) &&
      !snapshots.after.project().charts.isOfChart(file.path) &&
      !isRead(file.path) &&
      !isNamed(file.path),
  )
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

/** The innermost chart around the file, or else the nearest ones that nothing installs and that know most of its keys. */
function chartsReading(file: SourceFile, installable: readonly InstallableChart[], { project }: Snapshot): Chart[] {
  const keys = topKeysOf(file.text())
  if (keys.length === 0 || keys.includes('apiVersion')) return []
  const shareOf = (chart: Chart) => keys.filter(key => keysOfChart(chart).has(key)).length / keys.length
  for (const folder of foldersAround(file.path)) {
    const around = project().charts.at(folder)
    if (around) return shareOf(around) > 0 ? [around] : []
    const near = installable
      .map(({ chart }) => chart)
      .filter(chart => isInsideFolder(chart.folder, folder) && shareOf(chart) > 1 / 2)
    const best = Math.max(...near.map(shareOf))
    if (near.length > 0) return near.filter(chart => shareOf(chart) === best)
  }
  return []
}

type Chart = InstallableChart['chart']

const topKeysOf = (text: string): string[] =>
  Array.from(text.matchAll(/^["']?([\w.-]+)["']?:/gm), ([, key = '']) => key)

/** A chart can read a key that its values.yaml lacks. */
const keysOfChart = memoizeByObject((chart: Chart): ReadonlySet<string> => {
  const files = [...chart.loaded.files]
  const declared = files.flatMap(([path, file]) => (path === 'values.yaml' ? topKeysOf(file.text()) : []))
  const used = files.flatMap(([path, file]) =>
    path.startsWith('templates/') ? Array.from(file.text().matchAll(/\.Values\.(\w+)/g), ([, key = '']) => key) : [],
  )
  return new Set([...declared, ...used, ...chart.dependencies, 'global'])
})
