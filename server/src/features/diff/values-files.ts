/**
 * Handles values files that no target references, such as values-prod.yaml or ci/rbac.yaml. As a heuristic, a file near
 * a chart belongs to that chart if its keys match the chart's values.
 */

import type { ExplainOptions } from '../../api/explanation.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { createReuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Version, Versions } from '../../objects/changes.ts'
import {
  findInstallableChart,
  type InstallableChart,
  isChart,
  type ReleaseOptions,
  toReleaseOptions,
} from '../../workspace/charts/chart-target.ts'
import { findShareOfKeys, isValuesFileOf } from '../../workspace/charts/values-files.ts'
import { isInsideFolder, listAncestorFolders } from '../../workspace/gitops/repository.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SourceFile } from '../../workspace/source-file.ts'
import type { Target } from '../../workspace/target.ts'
import { findChangedFiles } from './changed-files.ts'
import type { ClusterPair } from './cluster-pairs.ts'
import { isFileUnchanged } from './cluster-pairs.ts'
import { findPathInOtherVersion } from './moved-charts.ts'

/**
 * Returns a pair for each changed, unreferenced values file: its chart rendered with the file, before and after the
 * change.
 */
export function* pairValuesFiles(
  snapshots: Versions<Snapshot>,
  pairs: readonly ClusterPair[],
  options: ExplainOptions,
): Task<ClusterPair[]> {
  const { charts } = yield* snapshots.after.targets()
  const isUnread = createUnreadTest(pairs, charts)
  const files = findChangedFiles(snapshots, 'after').filter(isUnread)
  const uses = distinctUses([
    ...listUses(files, charts, snapshots.after),
    ...(yield* listEarlierUses(files, snapshots)),
  ])
  return yield* mapTask(uses, use => pairUse(use, snapshots, options))
}

/**
 * Matches the old versions of the changed files to charts. A file that loses its last key no longer matches any chart,
 * but the change matters because it restores the defaults.
 */
function* listEarlierUses(files: readonly SourceFile[], { before, after }: Versions<Snapshot>): Task<ValuesUse[]> {
  const earlierFiles = files.flatMap(({ uri }) => before.files.get(uri) ?? [])
  if (earlierFiles.length === 0) return []
  const { charts } = yield* before.targets()
  return listUses(earlierFiles, charts, before).filter(({ folder }) => after.project().charts.folders.has(folder))
}

/** Returns a pair for each combination of a changed chart and one of its unchanged, unreferenced values files. */
export function* pairUnchangedValuesFiles(
  snapshots: Versions<Snapshot>,
  changedPairs: readonly ClusterPair[],
  options: ExplainOptions,
): Task<ClusterPair[]> {
  const { after } = snapshots
  const changedCharts = changedPairs.flatMap(pair => pair.after.filter(isChart)).map(({ chart }) => chart)
  if (changedCharts.length === 0) return []
  const { charts } = yield* after.targets()
  const files = [...after.files.values()]
    .filter(file => changedCharts.some(chart => isValuesFileOf(chart, file, after.project())))
    .filter(file => isFileUnchanged(file.path, snapshots))
    .filter(createUnreadTest([], charts))
  const uses = listUses(files, charts, after).filter(({ folder }) =>
    changedCharts.some(chart => chart.folder === folder),
  )
  return yield* mapTask(uses, function* (use) {
    // Use the same release name and namespace as the chart's main pair, so that the entries can be deduplicated.
    const isSameChart = (target: Target) => isChart(target) && target.chart.folder === use.folder
    const pair = changedPairs.find(({ after }) => after.some(isSameChart))
    const { release, namespace } = pair?.after.filter(isChart).find(isSameChart) ?? {}
    const releaseIdentity = pair?.except ? { release, namespace } : {}
    return { ...(yield* pairUse(use, snapshots, options, releaseIdentity)), except: pair?.except ?? [] }
  })
}

/** Returns a predicate for files that no target already uses as values. */
const createUnreadTest =
  (pairs: readonly ClusterPair[], charts: readonly InstallableChart[]) =>
  ({ path }: SourceFile): boolean =>
    !pairs.some(({ after }) =>
      after.some(({ source, files }) => source !== 'files' && source !== 'chart' && files.has(path)),
    ) && !charts.some(({ definition }) => definition.values?.some(file => resolvePath(file) === path))

/** A file of values, and the folder of a chart that reads it. */
interface ValuesUse {
  file: SourceFile
  folder: string
}

const listUses = (files: readonly SourceFile[], charts: readonly InstallableChart[], snapshot: Snapshot): ValuesUse[] =>
  distinctUses(
    files.flatMap(file => findChartsForValuesFile(file, charts, snapshot).map(({ folder }) => ({ file, folder }))),
  )

const distinctUses = (uses: readonly ValuesUse[]): ValuesUse[] =>
  distinctBy(uses, ({ file, folder }) => `${file.path} ${folder}`)

/** Renders a chart with a values file in both versions. */
function* pairUse(
  { file, folder }: ValuesUse,
  snapshots: Versions<Snapshot>,
  options: ExplainOptions,
  releaseIdentity: Pick<ReleaseOptions, 'release' | 'namespace'> = {},
): Task<ClusterPair> {
  const deploy = function* (version: Version) {
    const project = snapshots[version].project()
    const pathInVersion = (path: string) =>
      version === 'after' ? path : findPathInOtherVersion(path, 'after', snapshots)
    const values = [project.fileAt(pathInVersion(file.path))?.uri ?? []].flat()
    const chart = findInstallableChart(
      { name: file.path, helm: pathInVersion(folder), values },
      true,
      project,
      createReuse(),
    )
    return chart ? [yield* chart.deploy({ ...toReleaseOptions(options), ...releaseIdentity })] : []
  }
  return { before: yield* deploy('before'), after: yield* deploy('after') }
}

/**
 * Finds the charts that a values file probably belongs to: the chart that contains the file, or else the nearest
 * standalone charts that define the largest share of its keys.
 */
function findChartsForValuesFile(
  file: SourceFile,
  installable: readonly InstallableChart[],
  { project }: Snapshot,
): Chart[] {
  for (const folder of listAncestorFolders(file.path)) {
    const enclosingChart = project().charts.at(folder)
    const nestedCharts = installable.map(({ chart }) => chart).filter(chart => isInsideFolder(chart.folder, folder))
    const matchingCharts = (enclosingChart ? [enclosingChart] : nestedCharts).filter(chart =>
      isValuesFileOf(chart, file, project()),
    )
    const largestShare = Math.max(...matchingCharts.map(chart => findShareOfKeys(chart, file)))
    if (enclosingChart || matchingCharts.length > 0)
      return matchingCharts.filter(chart => findShareOfKeys(chart, file) === largestShare)
  }
  return []
}

type Chart = InstallableChart['chart']
