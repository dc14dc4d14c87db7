import { EMPTY_CLUSTER } from '../../../cluster/cluster.ts'
import { formatIp } from '../../../kubernetes/ip.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { isInAmbientMesh } from '../evaluate/ambient-mesh.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { listFilters } from '../evaluate/filters.ts'
import { describeMeshRole } from '../evaluate/istio/check.ts'
import { withCiliumLabels } from '../evaluate/peer.ts'
import type { PolicyIndex } from '../evaluate/policies.ts'
import { findUnevaluatedPolicy, SIDES, selectPolicies } from '../evaluate/selection.ts'
import { listSourceReplacingServices } from '../explain/other-verdicts.ts'
import type { NetworkPolicyRule } from '../model/model.ts'

/** What the policies of a cluster can distinguish pods by. Most labels and ports appear in no policy. */
export interface Distinctions {
  /** Equal for pods that the evaluator treats alike. */
  key(pod: PodEndpoint): string
  /**
   * For a pod that is in no file, returns the label keys that it plausibly also has: the other keys of the podSelectors
   * that require one of its labels.
   */
  openKeys(pod: PodEndpoint): string[]
}

/**
 * Collects the labels and port names that the policies use. Pods that agree on these get the same `key`, and are
 * evaluated only once. For example, the label "version" is ignored if no selector mentions it. With a cluster, Istio's
 * policies count too.
 */
export function findPodDistinctions(
  pods: readonly PodEndpoint[],
  index: PolicyIndex,
  cluster = EMPTY_CLUSTER,
): Distinctions {
  const namespaces = new Set(pods.map(({ namespace }) => namespace))
  const policies = [...[...namespaces].flatMap(index.inNamespace), ...index.adminAndCiliumPolicies].map(
    ({ policy }) => policy,
  )
  const rules = policies.flatMap(({ ingress, egress }) => [...ingress, ...egress])
  const selectorValuesByKey = selectedValues([
    ...policies.map(({ podSelector }) => podSelector),
    ...rules.flatMap(podSelectorsIn),
  ])
  const policyPorts = new Set(rules.flatMap(({ ports }) => ports.map(({ port }) => port)))
  const admitsBlocks = policies.some(({ ingress }) => ingress.some(({ peers }) => peers.some(peer => peer.ipBlock)))
  // All values that no selector contains are equivalent.
  const labelsOf = (pod: PodEndpoint) =>
    [...pod.labels, ...(index.isCilium ? withCiliumLabels(pod).labels : [])]
      .flatMap(([key, value]) => {
        const selectorValues = selectorValuesByKey.get(key)
        return selectorValues ? [`${key}=${selectorValues.has(value) || hasPlaceholder(value) ? value : '?'}`] : []
      })
      .sort()
  return {
    key(pod) {
      const { namespace, ports, portsKnown, podIPs, hostNetwork, incomplete, workload } = pod
      const openKeys = [pod, ...(index.isCilium ? [withCiliumLabels(pod)] : [])].flatMap(
        podVariant => podVariant.openKeys ?? [],
      )
      const referencedPorts = ports.flatMap(({ name, port, protocol }) =>
        policyPorts.has(name) ? [name, port, protocol] : [],
      )
      // The text of a condition names its pod, so pods with conditional verdicts cannot share a class.
      const isNode = hostNetwork && index.adminAndCiliumPolicies.length > 0
      const distinguishingTitle =
        (isNode || workload?.mayUseHostNetwork || openKeys.some(key => selectorValuesByKey.has(key))) && pod.title
      const doubts = pod.doubtedIn && [pod.isNamespaceAssumed === true, pod.hasNamespaceManifest === true]
      const flags = [portsKnown, hostNetwork, incomplete, doubts, pod.isDnsPortAssumed, isInAmbientMesh(pod)]
      return JSON.stringify([
        namespace || [...pod.namespaceLabels],
        labelsOf(pod),
        referencedPorts,
        podIPs.map(formatIp),
        distinguishingTitle,
        flags,
        admitsBlocks && pod.doubtedIn && listSourceReplacingServices(pod, pod.doubtedIn),
        index.others.length > 0 &&
          SIDES.map(side => [findUnevaluatedPolicy(pod, index, side)?.title, listFilters(pod, index, side)]),
        cluster.meshPolicies.length > 0 && describeMeshRole(pod, cluster),
      ])
    },
    openKeys(pod) {
      const relatedSelectors = selectPolicies(pod, index)
        .map(({ indexed }) => indexed.policy.podSelector)
        .filter(({ matchLabels }) => [...pod.labels].some(([key, value]) => matchLabels.get(key) === value))
      const keys = selectedValues(relatedSelectors).keys()
      return [...keys].filter(key => !pod.labels.has(key))
    },
  }
}

const podSelectorsIn = ({ peers }: NetworkPolicyRule): LabelSelector[] =>
  peers.flatMap(({ podSelector }) => podSelector ?? [])

/** The values in selectors, by label key. */
function selectedValues(selectors: readonly LabelSelector[]): Map<string, Set<string>> {
  const valuesByKey = new Map<string, Set<string>>()
  const add = (key: string, values: readonly string[]) => {
    const valuesOfKey = valuesByKey.get(key) ?? new Set()
    for (const value of values) valuesOfKey.add(value)
    valuesByKey.set(key, valuesOfKey)
  }
  for (const { matchLabels, matchExpressions } of selectors) {
    for (const [key, value] of matchLabels) add(key, [value])
    for (const { key, values } of matchExpressions) add(key, values)
  }
  return valuesByKey
}
