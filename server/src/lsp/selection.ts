/** The deployment that the user has selected, and what it means for a file. */
import type { DeploymentDefinition } from '../api/deployment.ts'
import type { ExplainOptions } from '../api/explanation.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { runSync } from '../base/task.ts'
import { isFileOfChart } from '../workspace/charts/chart-deployment.ts'
import { folderPath, resolvePath } from '../workspace/kustomize/kustomization.ts'
import { createSnapshot, type Snapshot } from '../workspace/snapshot.ts'
import { editedFile } from '../workspace/source-file.ts'
import { parseStream } from '../yaml/stream.ts'
import type { ClusterObjects, Environment } from './environment.ts'
import type { Workspace } from './files/workspace.ts'
import { type DeploymentChoice, RENDERED_SCHEME } from './protocol.ts'

/** What a cluster had when it was selected. */
export interface LiveCluster extends ClusterObjects {
  uri: string
  snapshot: Snapshot
}

export interface Selected {
  choice: DeploymentChoice
  cluster?: LiveCluster | undefined
}

export interface Selections {
  /** A choice applies to the files that are related to the one in which it was made. */
  of(uri: string): Selected | undefined
  /** Without a choice, the open file selects. Rejects if a cluster cannot be read, and then nothing changes. */
  select(uri: string, choice: DeploymentChoice | undefined, signal: AbortSignal): Promise<void>
}

export function createDeploymentSelections(host: Environment, workspace: Workspace): Selections {
  let selected: (Selected & { uri: string }) | undefined
  // The workspace forgets these files whenever it is read again.
  workspace.onListed(() => selected && void workspace.addValues(selected.uri, selected.choice.values ?? []))
  return {
    of(uri) {
      const isRelated = selected && workspace.groupOf(selected.uri) === workspace.groupOf(uri)
      return isRelated || selected?.cluster?.uri === uri ? selected : undefined
    },
    async select(uri, choice, signal) {
      const cluster =
        choice?.context === undefined ? undefined : await readCluster(host, choice.context, choice.namespace, signal)
      await workspace.addValues(uri, choice?.values ?? [])
      signal.throwIfAborted()
      selected = choice && { uri, choice, cluster }
    },
  }
}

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
  const uri = `${RENDERED_SCHEME}:/${encodeURIComponent(`cluster ${context}`)}.yaml`
  const file = {
    ...editedFile(uri, parseStream(objects.text)),
    cluster: objects.cluster,
    outputOf: { name: `cluster ${context}`, assumptions: [] },
  }
  return { ...objects, uri, snapshot: createSnapshot([file]) }
}

/** The option `deployment` for a choice; undefined if the files do not have it any more. */
export function deploymentOptionForChoice(choice: DeploymentChoice, snapshot: Snapshot): ExplainOptions['deployment'] {
  const { name, kustomize, helm } = choice
  if (name !== undefined)
    return snapshot.settings.deployments?.some(deployment => deployment.name === name) ? name : undefined
  if (helm !== undefined) return snapshot.project().charts.folders.has(folderPath(helm)) ? choice : undefined
  const path = folderPath(kustomize ?? '')
  // By its name, it keeps the other deployments of its cluster.
  if (runSync(snapshot.deployments()).built.some(deployment => deployment.path === path)) return snapshot.nameOf(path)
  const deployments = runSync(snapshot.withDefinitions(undefined).deployments()).built
  return deployments.some(deployment => deployment.path === path) ? choice : undefined
}

/** The files of a selected chart are also checked with its values and release name. Others keep their own deployments. */
export function snapshotWithDeployment(
  choice: DeploymentDefinition | undefined,
  snapshot: Snapshot,
  uri: string,
): Snapshot {
  if (choice?.helm === undefined || choice.name !== undefined) return snapshot
  const defined = snapshot.withDefinitions([choice])
  const { charts } = runSync(defined.deployments())
  return charts.some(chart => isFileOfChart(chart, resolvePath(uri))) ? defined : snapshot
}
