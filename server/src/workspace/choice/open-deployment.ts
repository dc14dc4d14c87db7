/** The objects that an editor shows and suggests before there is a question. */

import type { ExplainOptions } from '../../api/explanation.ts'
import { once } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { type Cluster, placeInNamespace } from '../cluster.ts'
import type { Deployment } from '../deployment.ts'
import { resolvePath } from '../kustomize/kustomization.ts'
import type { Snapshot } from '../snapshot.ts'
import { joinDeployments } from './chosen-cluster.ts'
import { type ClusterChoice, chooseClusters } from './clusters.ts'
import type { Query } from './query.ts'
import { readDeclaredSubjects } from './subjects.ts'

export interface OpenDeployment {
  snapshot: Snapshot
  /** Those that the user has selected, or that contain the open file. */
  chosen: readonly Deployment[]
  /** Their objects, and those of the deployments that can share their cluster. Of equal objects, the first counts. */
  objects(): readonly KubernetesObject[]
  cluster(): Cluster
}

const EVERYTHING: Query = { subjects: [] }

/** Renders only the charts that are selected or open, because a repository can have a hundred. */
export function* openDeployment(snapshot: Snapshot, options: ExplainOptions): Task<OpenDeployment> {
  return toOpenDeployment(
    snapshot,
    yield* chooseClusters(snapshot, { ...EVERYTHING, skipsCharts: true }, options),
    options,
  )
}

/** The same for names to suggest. If only charts have any, as for a question in an audit policy, they are all rendered. */
export function* deploymentWithNames(snapshot: Snapshot, options: ExplainOptions): Task<OpenDeployment> {
  const open = yield* openDeployment(snapshot, options)
  if (open.objects().some(object => object.rendered || object.memo(readDeclaredSubjects).length > 0)) return open
  const choice = yield* chooseClusters(snapshot, EVERYTHING, { ...options, openFile: undefined })
  return { ...toOpenDeployment(snapshot, choice, options), chosen: open.chosen }
}

/**
 * Merges the chosen clusters into one view for hovers and completion. The selected deployment comes first, or else
 * those with the open file.
 */
function toOpenDeployment(
  snapshot: Snapshot,
  { clusters, selected }: ClusterChoice,
  { openFile, namespace }: ExplainOptions,
): OpenDeployment {
  const deployments = [...new Set(clusters.flatMap(cluster => cluster.deployments))]
  const chosen =
    selected.length > 0
      ? selected
      : deployments.filter(({ files }) => openFile !== undefined && files.has(resolvePath(openFile)))
  const parts = [...new Set(clusters.flatMap(cluster => cluster.parts))]
  const merged = once(() => joinDeployments(snapshot, [...new Set([...chosen, ...deployments])], parts))
  return {
    snapshot,
    chosen,
    objects: once(() => Array.from(merged().sources.keys(), object => placeInNamespace(object, namespace))),
    cluster: () => (namespace === undefined ? merged().read() : merged().read().appliedTo(namespace)),
  }
}
