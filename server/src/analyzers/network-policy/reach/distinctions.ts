import { formatIp } from '../../../kubernetes/ip.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { withCiliumLabels } from '../cilium/labels.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import type { PolicyIndex } from '../evaluate/policies.ts'
import { selectPolicies } from '../evaluate/selection.ts'
import type { NetworkPolicyRule } from '../model.ts'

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

/** Collects the labels and port names that the policies use, so that pods can be grouped by only those. */
export function findPodDistinctions(pods: readonly PodEndpoint[], index: PolicyIndex): Distinctions {
  const namespaces = new Set(pods.map(({ namespace }) => namespace))
  const policies = [...[...namespaces].flatMap(index.inNamespace), ...index.ofOtherKinds].map(({ policy }) => policy)
  const rules = policies.flatMap(({ ingress, egress }) => [...ingress, ...egress])
  const values = selectedValues([...policies.map(({ podSelector }) => podSelector), ...rules.flatMap(podSelectorsIn)])
  const names = new Set(rules.flatMap(({ ports }) => ports.map(({ port }) => port)))
  // All values that no selector contains are equivalent.
  const labelsOf = (pod: PodEndpoint) =>
    [...pod.labels, ...(index.isCilium ? withCiliumLabels(pod).labels : [])]
      .flatMap(([key, value]) => {
        const known = values.get(key)
        return known ? [`${key}=${known.has(value) || hasPlaceholder(value) ? value : '?'}`] : []
      })
      .sort()
  return {
    key(pod) {
      const { namespace, ports, portsKnown, podIPs, hostNetwork, incomplete, workload } = pod
      const openKeys = [pod, ...(index.isCilium ? [withCiliumLabels(pod)] : [])].flatMap(
        labeled => labeled.openKeys ?? [],
      )
      const named = ports.flatMap(({ name, port, protocol }) => (names.has(name) ? [name, port, protocol] : []))
      // The text of a condition names its pod, so pods with conditional verdicts cannot share a class.
      const isNode = hostNetwork && index.ofOtherKinds.length > 0
      const title = (isNode || workload?.mayUseHostNetwork || openKeys.some(key => values.has(key))) && pod.title
      const flags = [portsKnown, hostNetwork, incomplete]
      return JSON.stringify([
        namespace || [...pod.namespaceLabels],
        labelsOf(pod),
        named,
        podIPs.map(formatIp),
        title,
        flags,
      ])
    },
    openKeys(pod) {
      const related = selectPolicies(pod, index)
        .map(({ indexed }) => indexed.policy.podSelector)
        .filter(({ matchLabels }) => [...pod.labels].some(([key, value]) => matchLabels.get(key) === value))
      const keys = selectedValues(related).keys()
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
    const known = valuesByKey.get(key) ?? new Set()
    for (const value of values) known.add(value)
    valuesByKey.set(key, known)
  }
  for (const { matchLabels, matchExpressions } of selectors) {
    for (const [key, value] of matchLabels) add(key, [value])
    for (const { key, values } of matchExpressions) add(key, values)
  }
  return valuesByKey
}
