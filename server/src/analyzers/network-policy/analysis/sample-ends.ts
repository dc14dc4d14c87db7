/** Synthetic endpoints with which lint rules query the evaluator about admin and Cilium policies. */

import { memoizeByObject } from '../../../base/memoize.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { type IpAddress, parseIp } from '../../../kubernetes/ip.ts'
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import { createPodEndpoint, type Endpoint, type PodEndpoint } from '../evaluate/endpoint.ts'
import { parseIpBlock } from '../evaluate/peer.ts'
import type { IPBlock, Peer } from '../model/model.ts'

/** No namespace has this name. */
const UNNAMED = '-'

export const sampleAddressEndpoint = (ip: IpAddress | undefined): Endpoint => ({
  type: 'address',
  title: '',
  ip,
  hostName: false,
})

/** A pod and a public address that no policy names. */
export const UNMATCHED_PEERS = {
  cluster: createPodEndpoint({ namespace: UNNAMED, namespaceLabels: new Map(), labels: new Map(), ports: [] }),
  internet: sampleAddressEndpoint(parseIp('1.2.3.4')),
}

type PodSelectors = Partial<Pick<Peer, 'podSelector' | 'namespaceSelector'>>

/**
 * Creates a pod with the selectors' matchLabels, whose other labels are unknown. A verdict that is certain for this pod
 * holds for every pod that the selectors match.
 */
export function createOpenSamplePod(
  { podSelector, namespaceSelector }: PodSelectors,
  cluster: ManifestIndex,
  policyNamespace = UNNAMED,
) {
  const namespace = namespaceSelector
    ? (namespaceSelector.matchLabels.get(NAMESPACE_NAME_LABEL) ?? UNNAMED)
    : policyNamespace
  const knownNamespaceLabels = namespace === UNNAMED ? [] : cluster.namespaceLabels(namespace)
  const namespaceLabels = new Map([...knownNamespaceLabels, ...(namespaceSelector?.matchLabels ?? [])])
  const pod = createPodEndpoint({
    namespace,
    namespaceLabels,
    labels: podSelector?.matchLabels ?? new Map(),
    ports: [],
  })
  const isNamespaceUnknown = !cluster.namespaces.has(namespace)
  return { ...pod, unknown: true, portsKnown: false, isNamespaceUnknown } satisfies PodEndpoint
}

/**
 * Returns the boundary addresses of a block and its exceptions. Verdicts can only change at such boundaries, so these
 * suffice as samples.
 */
export const boundsOfIpBlock = memoizeByObject((block: IPBlock): IpAddress[] => {
  const { cidr, except } = parseIpBlock(block)
  return [cidr, ...except].flatMap(range =>
    range ? [range.first, range.last + 1n].map(value => ({ family: range.family, value })) : [],
  )
})
