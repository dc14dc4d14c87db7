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
import type { Reason } from './evaluate/decision.ts'
import { type Endpoint, type PodEndpoint, podOf } from './evaluate/endpoint.ts'
import type { Evaluator } from './evaluate/evaluator.ts'
import type { IndexedPolicy, PolicyIndex } from './evaluate/policies.ts'
import { reasonsAt } from './evaluate/port-set.ts'
import { findUnread, type SelectedPolicy, selectPolicies, sideOf } from './evaluate/selection.ts'
import type { PodLookup } from './lookup.ts'
import { type Action, actionOf, type Direction, type NetworkPolicyRule, rulesForDirection, type Tier } from './model.ts'
import { STRANGERS } from './sample-ends.ts'

export interface ClusterContext {
  cluster: ManifestCluster
  index: PolicyIndex
  /** Its results include the policy itself. */
  lookup: PodLookup
  evaluator: Evaluator
}

type LabeledPod = Pick<Workload, 'namespace' | 'labels'>

export const toEndpoint = ({ namespace, labels }: LabeledPod, cluster: ManifestCluster): PodEndpoint =>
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
 * The NetworkPolicies that isolate a pod, including those without a namespace, which may be applied to the pod's.
 * undefined if unknown values or other engines have a say.
 */
export function isolatingPolicies(
  pod: LabeledPod,
  direction: Direction,
  context: ClusterContext,
): IndexedPolicy[] | undefined {
  const { namespace, labels } = pod
  if (context.lookup.hasOpenSelectors(namespace) || isElsewhereDecided(pod, direction, context)) return undefined
  const policiesIn = (name: string) => policiesAsWritten({ namespace: name, labels }, context)
  const unplaced =
    namespace === 'default' ? [] : policiesIn('default').filter(indexed => !indexed.policy.metadata.namespace)
  const policies = [...policiesIn(namespace), ...unplaced, ...policiesIn(PLACEHOLDER)].filter(
    ({ policy }) => !policy.podSelector.incomplete,
  )
  if (policies.some(({ policy, object }) => policy.incomplete || !isFinal(object))) return undefined
  return policies.filter(({ policy }) => isolates(policy, direction))
}

/** The same for the pods of a workload, which have the labels that their controller adds. */
export function policiesOfWorkload(
  workload: Workload,
  direction: Direction,
  clusterContext: ClusterContext,
): IndexedPolicy[] | undefined {
  const { incomplete, hostNetwork, object } = workload
  if (incomplete || hostNetwork || canDiffer(object)) return undefined
  return isolatingPolicies(runningPod(workload, clusterContext), direction, clusterContext)
}

export function runningPod(workload: Workload, { cluster }: ClusterContext): PodEndpoint {
  const { namespace, name, ports } = workload
  return { ...toEndpoint({ namespace, labels: runningLabels(workload, `${name}-0`).labels }, cluster), ports, workload }
}

/** What the policies of a pod say about its traffic with another end. */
export const decideFor = (pod: PodEndpoint, direction: Direction, peer: Endpoint, { evaluator }: ClusterContext) =>
  direction === 'Egress' ? evaluator.side('egress', pod, peer) : evaluator.side('ingress', peer, pod)

/** Whether a rule of another kind than NetworkPolicy is among the reasons. */
export const hasOtherKind = (reasons: readonly Reason[], wanted: Action): boolean =>
  reasons.some(({ indexed, action }) => indexed.policy.extension && action === wanted)

/** Whether a Deny rule may block a TCP port that a NetworkPolicy allows. */
export const mayDeny = (pod: PodEndpoint, of: Direction, peer: Endpoint, port: number, context: ClusterContext) =>
  context.index.ofOtherKinds.length > 0 &&
  hasOtherKind(reasonsAt(decideFor(pod, of, peer, context).mayDeny, { protocol: 'TCP', port }), 'Deny')

/** The rules of the policies in some tiers, in their order. */
export const rulesFor = (policies: readonly SelectedPolicy[], direction: Direction, tiers: readonly Tier[]) =>
  policies.flatMap(({ indexed }) => (tiers.includes(indexed.tier) ? rulesForDirection(indexed.policy, direction) : []))

/** The rules that can allow traffic of an isolated pod, for which the Baseline tier is never read. */
export const acceptingRules = (policies: readonly SelectedPolicy[], direction: Direction): NetworkPolicyRule[] =>
  rulesFor(policies, direction, ['Admin', 'NetworkPolicy']).filter(rule => actionOf(rule) === 'Accept' && !rule.noMatch)

/** The policies of other kinds that may select a pod. */
export const otherKindsFor = (pod: PodEndpoint, direction: Direction, { evaluator, index }: ClusterContext) =>
  index.ofOtherKinds.length === 0
    ? []
    : evaluator.policies(sideOf(direction), pod).filter(({ indexed }) => indexed.policy.extension)

/** Whether a policy of another kind may isolate a pod, or deny more than certain peers. */
export function isRestrictedByOtherKind(pod: PodEndpoint, direction: Direction, context: ClusterContext): boolean {
  const isDenied = (peer: Endpoint) =>
    decideFor(pod, direction, peer, context).mayDeny.some(({ reasons }) => hasOtherKind(reasons, 'Deny'))
  return otherKindsFor(pod, direction, context).some(
    selected => selected.isolates || Object.values(STRANGERS).some(isDenied),
  )
}

/** Whether certainly no policy of any kind protects the pods of a workload. */
export const isUnprotected = (workload: Workload, direction: Direction, context: ClusterContext): boolean =>
  policiesOfWorkload(workload, direction, context)?.length === 0 &&
  !isRestrictedByOtherKind(runningPod(workload, context), direction, context)

/** Unrelated files without a namespace all count as "default", so there a policy has to name the pods or come with them. */
export const isWrittenFor = (
  { policy, object }: Pick<IndexedPolicy, 'policy' | 'object'>,
  pod: Workload,
  areTogether: AreTogether,
): boolean => pod.namespace !== 'default' || !selectsAll(policy.podSelector) || areTogether(object, pod.object)
