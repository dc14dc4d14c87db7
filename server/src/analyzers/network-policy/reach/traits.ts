import type { PodEndpoint } from '../explain/endpoint.ts'
import type { Peer } from '../model.ts'

/** Every pod has it. */
export const ANY_POD = ''

/** A peer can only match a pod that has the trait it needs. That rules out most pairs without evaluating a selector. */
export const traitsOf = ({ labels, namespace, namespaceLabels, podIPs, serviceIPs }: PodEndpoint): string[] => [
  ANY_POD,
  `in ${namespace}`,
  ...Array.from(labels, label => `pod ${label}`),
  ...Array.from(namespaceLabels, label => `namespace ${label}`),
  ...(podIPs.length + serviceIPs.length > 0 ? ['address'] : []),
]

/** `namespace`: that of the policy. */
export function neededTrait({ ipBlock, podSelector, namespaceSelector }: Peer, namespace: string): string {
  if (ipBlock) return 'address'
  const [ofPod] = podSelector?.matchLabels ?? []
  if (ofPod) return `pod ${ofPod}`
  if (!namespaceSelector) return `in ${namespace}`
  const [ofNamespace] = namespaceSelector.matchLabels
  return ofNamespace ? `namespace ${ofNamespace}` : ANY_POD
}
