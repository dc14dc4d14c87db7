/** Stores the target that the user selected in the editor, and applies it to queries and checks. */

import type { ExplainOptions } from '../../api/explanation.ts'
import type { TargetDefinition } from '../../api/target.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { runSync } from '../../base/task.ts'
import { isFileOfChart } from '../../workspace/charts/chart-target.ts'
import { encodeUriSegment, folderPath, resolvePath } from '../../workspace/files/paths.ts'
import { editedFile } from '../../workspace/files/source-file.ts'
import { createSnapshot, type Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import type { ClusterObjects, Environment } from '../files/environment.ts'
import type { Workspace } from '../files/workspace.ts'
import { RENDERED_SCHEME, type SelectedTarget } from '../protocol.ts'

/** A live cluster's objects, as read when it was selected. */
interface LiveCluster extends ClusterObjects {
  uri: string
  snapshot: Snapshot
}

export interface Selected {
  selection: SelectedTarget
  cluster?: LiveCluster | undefined
}

export interface Selections {
  /** Returns the selection if it was made in a file of the same group. */
  selectionFor(uri: string): Selected | undefined
  /**
   * Sets the selection, or clears it so that queries use the open file's target. If a live cluster cannot be read,
   * rejects and keeps the previous selection.
   */
  select(uri: string, selection: SelectedTarget | undefined, signal: AbortSignal): Promise<void>
}

/**
 * Creates the store for the chart, overlay or live cluster that the user has selected. There is only one selection,
 * which applies to all files that share a .whichrule.yaml with the file where it was made.
 */
export function createTargetSelections(host: Environment, workspace: Workspace): Selections {
  let activeSelection: (Selected & { uri: string }) | undefined
  return {
    selectionFor(uri) {
      const isInSameGroup = activeSelection && workspace.groupNameOf(activeSelection.uri) === workspace.groupNameOf(uri)
      // The text with a live cluster's objects is in a group of its own, but the selection also applies to it.
      return isInSameGroup || activeSelection?.cluster?.uri === uri ? activeSelection : undefined
    },
    async select(uri, selection, signal) {
      const cluster =
        selection?.context === undefined
          ? undefined
          : await readCluster(host, selection.context, selection.namespace, signal)
      signal.throwIfAborted()
      activeSelection = selection && { uri, selection, cluster }
      await workspace.selectValues({ uri, values: selection?.values ?? [] })
    },
  }
}

/**
 * Reads the objects of a kubectl context, and returns them as a snapshot with one virtual file. Rejects if kubectl
 * cannot run or fails, or if the objects exceed the size limit.
 */
async function readCluster(
  { clusters }: Environment,
  context: string,
  namespace: string | undefined,
  signal: AbortSignal,
): Promise<LiveCluster> {
  if (!clusters) throw new Error('kubectl cannot run here.')
  const objects = await clusters.read(context, namespace, signal)
  if (objects.text.length > INPUT_LIMITS.manifestsLength)
    throw new Error(
      `The objects have more than ${INPUT_LIMITS.manifestsLength / 1_000_000} MB. The command line can read them.`,
    )
  const uri = `${RENDERED_SCHEME}:/${encodeUriSegment(`cluster ${context}`)}.yaml`
  const file = {
    ...editedFile(uri, parseStream(objects.text)),
    cluster: objects.cluster,
    outputOf: { name: `cluster ${context}`, assumptions: objects.omissions ?? [] },
  }
  return { ...objects, uri, snapshot: createSnapshot([file]) }
}

/**
 * Converts a selection to the `target` option of a query. Returns undefined without a selection, for a live cluster, or
 * if the target no longer exists.
 */
export function targetOptionForFiles(
  selection: SelectedTarget | undefined,
  snapshot: Snapshot,
): ExplainOptions['target'] {
  if (!selection || selection.context !== undefined) return undefined
  const { name, kustomize, helm } = selection
  if (name !== undefined) return snapshot.settings.targets?.some(target => target.name === name) ? name : undefined
  if (helm !== undefined) return snapshot.project().charts.folders.has(folderPath(helm)) ? selection : undefined
  const path = folderPath(kustomize ?? '')
  // A known overlay is selected by its name, which keeps the other targets of its cluster in the answer.
  if (runSync(snapshot.targets()).built.some(target => target.path === path)) return snapshot.nameOf(path)
  // A configured target has another name than its folder.
  const targets = runSync(snapshot.withDefinitions(undefined).targets()).built
  return targets.some(target => target.path === path) ? selection : undefined
}

/**
 * Returns the snapshot in which the file at `uri` is checked. The files of a selected chart are also checked with its
 * values and release name. Others keep their own targets.
 */
export function snapshotWithTarget(selection: TargetDefinition | undefined, snapshot: Snapshot, uri: string): Snapshot {
  // A target with a name comes from .whichrule.yaml, so the snapshot already has it.
  if (selection?.helm === undefined || selection.name !== undefined) return snapshot
  const withSelectedChart = snapshot.withDefinitions([selection], 'selected')
  const { charts } = runSync(withSelectedChart.targets())
  return charts.some(chart => isFileOfChart(chart, resolvePath(uri))) ? withSelectedChart : snapshot
}
