/** What the steps of one answer have in common. */

import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { Participant } from '../../analyzers/reads.ts'
import type { ConnectionOutcome, ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Cluster } from '../cluster.ts'
import { resolveServerSettings } from '../options.ts'
import type { Snapshot } from '../snapshot.ts'
import { type AdmittedPolicies, admittedPolicies, validatePolicies } from '../target-selection/admitted.ts'
import type { ChosenCluster } from '../target-selection/chosen-cluster.ts'
import { describeDifference } from './alternatives.ts'
import { askInNamespaces, type ClusterQuery, type ComparedAnswer, compareClusters } from './compare.ts'
import { findTargetNamespaces } from './target-namespaces.ts'

export interface SnapshotQuery<T> extends ClusterQuery<T> {
  analyzer: Analyzer
  participants: readonly Participant[]
  /** Those that the question names, the most likely one for the files first. */
  namespaces: readonly string[]
  /** Further objects cannot change this answer, as for a request that is granted. */
  isFinal?(value: T): boolean
  /** Absent for a list. With `connectionOf`, it tells which gaps can change the answer. */
  request?: Request
  connectionOf?(value: T): ConnectionOutcome | undefined
  /** The policies and roles that would have to allow a denied request. Values that add a rule to them are tried. */
  denyingObjects?(value: T): readonly KubernetesObject[]
  /** A value in one word: "denied". Without it, what is disabled or left out is not tried. */
  wordFor?(value: T): string
  /** For a request that has happened: whether a value agrees with that. Of alternatives, only those that do are asked. */
  isObserved?: ((value: T) => boolean) | undefined
}

export interface QueryContext<T> {
  snapshot: Snapshot
  query: SnapshotQuery<T>
  admittedIn(cluster: ChosenCluster): AdmittedPolicies
  namespacesFor(cluster: ChosenCluster): string[]
  /** Default: each cluster has the objects that kube-apiserver accepts. */
  ask(clusters: readonly ChosenCluster[], read?: (cluster: ChosenCluster) => Cluster): Task<ComparedAnswer<T>>
}

/**
 * Binds a query to a function that asks it in a list of alternative clusters. Only policies that kube-apiserver accepts
 * count, and objects without a namespace are tried in each namespace that can matter.
 */
export function createQueryContext<T>(
  snapshot: Snapshot,
  query: SnapshotQuery<T>,
  options: ExplainOptions,
): QueryContext<T> {
  const { target } = options
  const server = resolveServerSettings(options)
  const admittedIn = (cluster: ChosenCluster) => admittedPolicies(cluster.read(), query.analyzer, server)
  const givenNamespace = options.namespace ?? (typeof target === 'object' ? target.namespace : undefined)
  const namespacesFor = (cluster: ChosenCluster) =>
    givenNamespace === undefined
      ? findTargetNamespaces(cluster, query.participants, query.namespaces)
      : [givenNamespace]
  const ask: QueryContext<T>['ask'] = function* (clusters, read = cluster => admittedIn(cluster).accepted) {
    const answers = yield* mapTask(clusters, function* (cluster) {
      yield
      yield* validatePolicies(cluster.read(), query.analyzer, server)
      return yield* askInNamespaces(read(cluster), namespacesFor(cluster), query)
    })
    return compareClusters(answers, query, (index, otherIndex) => {
      const [cluster, otherCluster] = [clusters[index], clusters[otherIndex]] as [ChosenCluster, ChosenCluster]
      return describeDifference(snapshot, cluster, otherCluster, query.decidingObjects(answers[index]?.value as T))
    })
  }
  return { snapshot, query, admittedIn, namespacesFor, ask }
}
