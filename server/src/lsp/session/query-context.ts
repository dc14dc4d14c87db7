import type { ExplainOptions } from '../../api/explanation.ts'
import type { CheckOptions } from '../../api/problem.ts'
import type { Task } from '../../base/task.ts'
import { isChart, isFileOfChart } from '../../workspace/charts/chart-target.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { type Snapshot, snapshotForTarget } from '../../workspace/snapshot/snapshot.ts'
import { type OpenTarget, openTarget } from '../../workspace/target-selection/open-target.ts'
import { targetOptionForFiles } from '../settings/selection.ts'
import type { OpenText } from './session.ts'

/**
 * The snapshot and options for a query. They point to the selected target, or else to the targets that contain the open
 * file.
 */
export interface QueryContext {
  snapshot: Snapshot
  options: CheckOptions & Pick<ExplainOptions, 'openFile' | 'isForEditor'>
}

/**
 * Returns the context for a query. Unless a live cluster is selected, this waits until all files are read and built.
 */
export async function awaitQueryContext(text: OpenText): Promise<QueryContext> {
  const { session, uri, options } = text
  const { selection, cluster } = session.selections.selectionFor(uri) ?? {}
  if (cluster) {
    const kubernetesVersion = cluster.cluster?.version ?? options.kubernetesVersion
    return { snapshot: cluster.snapshot, options: { ...options, kubernetesVersion, namespace: selection?.namespace } }
  }
  return currentQueryContext(text, await session.workspace.whenRead(uri))
}

/** Returns the context in a snapshot without waiting. A selected live cluster is ignored. */
export function currentQueryContext({ session, uri, options }: OpenText, snapshot: Snapshot): QueryContext {
  const { selection } = session.selections.selectionFor(uri) ?? {}
  const target = targetOptionForFiles(selection, snapshot)
  return {
    snapshot: snapshotForTarget(snapshot, { target }),
    options: { ...options, target, openFile: uri, isForEditor: true },
  }
}

/**
 * Renders the Helm release that an open template or values file belongs to, so that hints and links can use the
 * real object names. Prefers the user's selection. Returns undefined for other files, and while files are still being
 * read.
 */
export function* openChartTarget(text: OpenText): Task<OpenTarget | undefined> {
  const { session, uri, options, fileContext } = text
  const path = resolvePath(uri)
  if (fileContext.isIncomplete || fileContext.snapshot.project().charts.folders.size === 0) return undefined
  const { snapshot } = session.workspace.current(uri)
  const context = currentQueryContext(text, snapshot)
  const hasSelection = context.options.target !== undefined
  const { charts } = yield* context.snapshot.targets()
  const isInChartFolder = snapshot.project().charts.isOfChart(path)
  // A values file can be outside of the chart's folder.
  const isUsedByChart = isInChartFolder || charts.some(chart => isFileOfChart(chart, path))
  if (!isUsedByChart && !hasSelection) return undefined
  const selectedTarget = yield* openTarget(context.snapshot, context.options)
  // If the selected target does not contain the file, the target that does is used instead.
  const containsFile = !hasSelection || selectedTarget.chosen.some(({ files }) => files.has(path))
  const target = containsFile ? selectedTarget : yield* openTarget(snapshot, { ...options, openFile: uri })
  return isInChartFolder || target.chosen.some(isChart) ? target : undefined
}
