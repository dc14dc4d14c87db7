import type { ManifestCluster } from '../../cluster/cluster.ts'
import { runningLabels } from '../../cluster/pod-labels.ts'
import { codeAt, folderOf } from '../../cluster/release.ts'
import type { Workload } from '../../cluster/workload.ts'
import { canDiffer, isKustomized, type KubernetesObject } from '../../objects/object.ts'
import { selects, selectsAll } from '../../objects/selectors.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { isolates } from './defaults.ts'
import { podOf } from './dns-pod.ts'
import { isAbout } from './explain/evaluate-side.ts'
import type { IndexedPolicy } from './explain/policies.ts'
import { MAX_COMPARED, type PodLookup } from './lookup.ts'
import type { Direction } from './model.ts'

export interface ClusterContext {
  cluster: ManifestCluster
  lookup: PodLookup
}

type LabeledPod = Pick<Workload, 'namespace' | 'labels'>

/** Whether the cluster gets the object as it is written. */
export const isFinal = (object: KubernetesObject): boolean => !canDiffer(object) && !object.isPatched

/** Policies of other engines can allow or deny whatever NetworkPolicies say. */
export function isElsewhereDecided(
  { namespace, labels }: LabeledPod,
  direction: Direction,
  { otherPolicies, namespaceLabels }: ManifestCluster,
): boolean {
  if (otherPolicies.length === 0) return false
  const pod = podOf({ namespace, namespaceLabels: namespaceLabels(namespace), labels, ports: [] })
  const side = direction === 'Ingress' ? 'ingress' : 'egress'
  return otherPolicies.some(one => one.sides.includes(side) && isAbout(one, pod) !== false)
}

/**
 * The policies that isolate a pod, including those without a namespace, which may be applied to the pod's.
 * undefined if templates, patches or other engines have a say, or if there are too many policies.
 */
export function isolatingPolicies(
  pod: LabeledPod,
  direction: Direction,
  { cluster, lookup }: ClusterContext,
): IndexedPolicy[] | undefined {
  const { namespace, labels } = pod
  const policiesIn = (name: string) => lookup.policies(name, labels, MAX_COMPARED)
  const own = policiesIn(namespace)
  if (own.length >= MAX_COMPARED || lookup.hasOpenSelectors(namespace)) return undefined
  const unplaced = namespace === 'default' ? [] : policiesIn('default').filter(one => !one.policy.metadata.namespace)
  const all = [...own, ...unplaced, ...policiesIn(PLACEHOLDER)].filter(
    ({ policy: { podSelector } }) => !podSelector.incomplete && selects(podSelector, labels),
  )
  if (all.some(({ policy, object }) => policy.incomplete || !isFinal(object))) return undefined
  return isElsewhereDecided(pod, direction, cluster)
    ? undefined
    : all.filter(({ policy }) => isolates(policy, direction))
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

/** Unrelated files without a namespace all count as "default", so there a policy has to name the pods or be near them. */
export const isWrittenFor = ({ policy, object }: Pick<IndexedPolicy, 'policy' | 'object'>, pod: Workload): boolean =>
  pod.namespace !== 'default' ||
  !selectsAll(policy.podSelector) ||
  folderOf(object) === folderOf(pod.object) ||
  (isKustomized(object) && isKustomized(pod.object) && pod.object.uri.startsWith(folderOf(object)))

/** All namespaces that a template fills in look alike, but only the same code is sure to write the same one. */
export const hasSameNamespaceCode = (a: KubernetesObject, b: KubernetesObject): boolean =>
  codeAt(a, ['metadata', 'namespace']) === codeAt(b, ['metadata', 'namespace'])
