import type { ManifestCluster } from '../../cluster/cluster.ts'
import { mayProvide } from '../../cluster/gap.ts'
import { runningLabels } from '../../cluster/pod-labels.ts'
import type { Workload } from '../../cluster/workload.ts'
import { canDiffer, isFinal } from '../../objects/object.ts'
import { selectsAll } from '../../objects/selectors.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { AreTogether } from '../context.ts'
import { holdsAsWritten } from '../truth.ts'
import { isolates } from './defaults.ts'
import { type PodEndpoint, podOf } from './evaluate/endpoint.ts'
import type { IndexedPolicy, PolicyIndex } from './evaluate/policies.ts'
import { findUnread, selectPolicies, sideOf } from './evaluate/selection.ts'
import type { PodLookup } from './lookup.ts'
import type { Direction } from './model.ts'

export interface ClusterContext {
  cluster: ManifestCluster
  index: PolicyIndex
  lookup: PodLookup
}

type LabeledPod = Pick<Workload, 'namespace' | 'labels'>

const toEndpoint = ({ namespace, labels }: LabeledPod, cluster: ManifestCluster): PodEndpoint =>
  podOf({ namespace, namespaceLabels: cluster.namespaceLabels(namespace), labels, ports: [] })

/** Policies of other engines can allow or deny whatever the evaluator says, and a gap can add further ones. */
export const isElsewhereDecided = (
  pod: LabeledPod,
  direction: Direction,
  { cluster, index }: ClusterContext,
): boolean =>
  mayProvide(cluster, ['NetworkPolicy'], pod.namespace) ||
  (index.others.length > 0 && findUnread(toEndpoint(pod, cluster), index, sideOf(direction)) !== undefined)

/** The NetworkPolicies that select a pod as written, in either direction. */
export const policiesAsWritten = (pod: LabeledPod, { cluster, index }: ClusterContext): IndexedPolicy[] =>
  selectPolicies(toEndpoint(pod, cluster), index).flatMap(({ indexed, selects }) =>
    holdsAsWritten(selects) && !indexed.policy.extension ? [indexed] : [],
  )

/**
 * The policies that isolate a pod, including those without a namespace, which may be applied to the pod's.
 * undefined if unknown values or other engines have a say.
 */
export function isolatingPolicies(
  pod: LabeledPod,
  direction: Direction,
  context: ClusterContext,
): IndexedPolicy[] | undefined {
  const { namespace, labels } = pod
  if (
    context.lookup.hasOpenSelectors(namespace) ||
    isElsewhereDecided(pod, direction, context) ||
    selectPolicies(toEndpoint(pod, context.cluster), context.index, sideOf(direction)).some(
      ({ indexed }) => indexed.policy.extension,
    )
  )
    return undefined
  const policiesIn = (name: string) => policiesAsWritten({ namespace: name, labels }, context)
  const unplaced = namespace === 'default' ? [] : policiesIn('default').filter(one => !one.policy.metadata.namespace)
  const all = [...policiesIn(namespace), ...unplaced, ...policiesIn(PLACEHOLDER)].filter(
    ({ policy }) => !policy.podSelector.incomplete,
  )
  if (all.some(({ policy, object }) => policy.incomplete || !isFinal(object))) return undefined
  return all.filter(({ policy }) => isolates(policy, direction))
}

/** The same for the pods of a workload, which have the labels that their controller adds. */
export function policiesOfWorkload(
  workload: Workload,
  direction: Direction,
  clusterContext: ClusterContext,
): IndexedPolicy[] | undefined {
  const { namespace, name, incomplete, hostNetwork, object } = workload
  if (incomplete || hostNetwork || canDiffer(object)) return undefined
  return isolatingPolicies(
    { namespace, labels: runningLabels(workload, `${name}-0`).labels },
    direction,
    clusterContext,
  )
}

/** Unrelated files without a namespace all count as "default", so there a policy has to name the pods or come with them. */
export const isWrittenFor = (
  { policy, object }: Pick<IndexedPolicy, 'policy' | 'object'>,
  pod: Workload,
  areTogether: AreTogether,
): boolean => pod.namespace !== 'default' || !selectsAll(policy.podSelector) || areTogether(object, pod.object)
