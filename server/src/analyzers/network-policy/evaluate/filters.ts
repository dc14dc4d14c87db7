/** Finds the ports that a custom resource may block, if it is not evaluated and cannot allow anything. */

import { EMPTY_CLUSTER } from '../../../cluster/cluster.ts'
import type { Filter } from '../../../cluster/other-policy.ts'
import type { Endpoint, PodEndpoint } from './endpoint.ts'
import { findProxy } from './istio/enrollment.ts'
import { TCP_PORTS } from './istio/ports.ts'
import type { PolicyIndex } from './policies.ts'
import { EVERY_PORT } from './port-set.ts'
import { isInScopeOfOtherPolicy, type TrafficSide } from './selection.ts'
import type { FilteredPorts } from './side-decision.ts'

export type AppliedFilter = FilteredPorts & Pick<Filter, 'peers' | 'openNamespaces'>

export function listFilters(pod: Endpoint, index: PolicyIndex, side: TrafficSide): AppliedFilter[] {
  if (pod.type !== 'pod') return []
  return index.others.flatMap(policy => {
    const { title, filter } = policy
    if (!filter || !isInScopeOfOtherPolicy(policy, pod, side)) return []
    if (filter.needsSidecar && !mayHaveSidecar(pod)) return []
    const openNamespaces = filter.openNamespaces?.map(name => (name === '.' ? pod.namespace : name))
    return { title, peers: filter.peers, openNamespaces, ports: listFilteredPorts(filter, pod) }
  })
}

function mayHaveSidecar(pod: PodEndpoint): boolean {
  const proxy = findProxy(pod, EMPTY_CLUSTER)
  return proxy === 'sidecar' || typeof proxy !== 'string'
}

function listFilteredPorts({ port, needsSidecar }: Filter, pod: PodEndpoint): FilteredPorts['ports'] {
  const number = typeof port === 'string' ? pod.ports.find(({ name }) => name === port)?.port : port
  const ports = needsSidecar ? TCP_PORTS : EVERY_PORT
  return number === undefined ? ports : ports.map(range => ({ ...range, first: number, last: number }))
}

export function isFilteredPeer({ peers, openNamespaces }: AppliedFilter, peer: Endpoint): boolean {
  if (peer.type === 'address') return peers !== 'addresses without a Service' || !peer.isApiServer
  if (openNamespaces?.includes(peer.namespace)) return false
  return peers === 'all' || (peers === 'addresses' && peer.hostNetwork)
}
