import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import { minimalLabelsForSelector } from '../analysis/selected-pods.ts'
import { createPodEndpoint, formatByNameLabel, type PodEndpoint } from '../evaluate/endpoint.ts'
import { CLUSTER_WIDE, type IndexedPolicy } from '../evaluate/policies.ts'
import { createEmptySelector, createPeer, type Peer } from '../model/model.ts'
import { formatNamespaceSelector, formatPeerPods, formatPodSelector } from '../model/selector-words.ts'

/** A pod with only the labels that a selector requires. Equivalent selectors have the same `key`. */
export type SelectorPod = PodEndpoint & { key: string }

/** Returns a peer that matches the pods that the policy applies to. */
export function createPolicySelectorPeer({ policy: { podSelector, extension }, namespace }: IndexedPolicy): Peer {
  const namespaceSelector =
    namespace === CLUSTER_WIDE ? (extension?.namespaceSelector ?? createEmptySelector([])) : undefined
  return createPeer({ index: 0, path: [], podSelector, namespaceSelector })
}

/** Splits a peer into one for each value of an In operator, because each value can select different pods. */
export function splitPeerByValue(peer: Peer): Peer[] {
  const variants = [
    ...variantsOf(peer.podSelector).map(podSelector => ({ ...peer, podSelector })),
    ...variantsOf(peer.namespaceSelector).map(namespaceSelector => ({ ...peer, namespaceSelector })),
  ]
  return variants.length > 0 ? variants : [peer]
}

function variantsOf(selector: LabelSelector | undefined): LabelSelector[] {
  if (!selector) return []
  const { matchExpressions: requirements } = selector
  const variants = requirements.flatMap((requirement, i) =>
    requirement.operator === 'In' && requirement.values.length > 1
      ? requirement.values.map(value => requirements.with(i, { ...requirement, values: [value] }))
      : [],
  )
  return variants.map(matchExpressions => ({ ...selector, matchExpressions }))
}

export const formatOtherPods = (namespace: string): string =>
  `other pods in ${namespace === FILES_NAMESPACE ? "the policy's namespace" : displayText(namespace)}`

/**
 * Creates a placeholder pod with the minimal labels that match a peer. `key` is the same whether the namespace is
 * implied or named. Returns undefined for addresses and incomplete peers.
 */
export function createPodForPeer(peer: Peer, policyNamespace: string): SelectorPod | undefined {
  const { podSelector, namespaceSelector, ipBlock, incomplete } = peer
  if (incomplete || ipBlock || (!podSelector && !namespaceSelector)) return undefined
  const namespaceLabels = namespaceSelector
    ? minimalLabelsForSelector(namespaceSelector)
    : new Map([[NAMESPACE_NAME_LABEL, policyNamespace]])
  const labels = podSelector ? minimalLabelsForSelector(podSelector) : new Map<string, string>()
  const namespace = namespaceLabels.get(NAMESPACE_NAME_LABEL) ?? ''
  const podsText = podSelector ? formatPodSelector(podSelector) : 'every pod'
  const namespaceText = namespaceSelector ? formatNamespaceSelector(namespaceSelector) : displayText(namespace)
  const isOneNamespace = namespace !== '' && namespaceLabels.size === 1
  const isOnlyByLabels =
    isOneNamespace && [podSelector, namespaceSelector].every(selector => !selector?.matchExpressions.length)
  return {
    ...createPodEndpoint({ namespace, namespaceLabels, labels, ports: [] }),
    title: (isOnlyByLabels && formatByNameLabel(namespace, labels)) || formatPeerPods(peer, policyNamespace),
    // The text of a long selector is shortened.
    key: `${podsText} ${[...labels]} ${isOneNamespace ? namespace : namespaceText}`,
    portsKnown: false,
    unknown: true,
  }
}
