/**
 * Models the endpoints that rules refer to by name, and whose IP addresses are in no file: DNS names, nodes and
 * kube-apiserver.
 */

import type { ConnectionRequest, End } from '../../../api/request.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { isGapNamed } from '../../../cluster/gap.ts'
import type { Route } from '../../../cluster/workload.ts'
import { nameOfEnd, namespaceOfEnd, podLabelsOfEnd } from '../../../request/line/connection.ts'
import { formatHost } from '../../../request/line/dns-names.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import type { NetworkPolicyRule, Peer } from '../model/model.ts'
import { API_SERVER, API_SERVER_ENTITY } from './api-server.ts'
import { matchDomainPattern } from './domains.ts'
import type { AddressEndpoint } from './endpoint.ts'
import { CLUSTER_ENTITIES, INGRESS } from './locations.ts'

export const NODES: AddressEndpoint = { type: 'address', title: 'nodes', ip: undefined, unknown: true, isNode: true }
export const OWN_NODE: AddressEndpoint = { ...NODES, title: "the pod's node", locations: ['host'] }
export const OTHER_NODES: AddressEndpoint = { ...NODES, title: 'other nodes', locations: ['remote-node'] }
export const CILIUM_INGRESS: AddressEndpoint = {
  type: 'address',
  title: "Cilium's Ingress",
  ip: undefined,
  locations: INGRESS,
}

const ENTITIES = new Map<string, readonly AddressEndpoint[]>([
  [API_SERVER_ENTITY, [API_SERVER]],
  ['ingress', [CILIUM_INGRESS]],
  ['host', [OWN_NODE]],
  ['remote-node', [OTHER_NODES]],
  ...[...CLUSTER_ENTITIES, 'all'].map(name => [name, [API_SERVER, OWN_NODE, OTHER_NODES]] as const),
])

export function listNamedAddressEnds(rules: readonly NetworkPolicyRule[]): AddressEndpoint[] {
  const peers = rules.flatMap(rule => rule.peers)
  const patterns = peers.flatMap(({ target }) => (target?.type === 'domain' ? target.pattern : []))
  // Cilium only allows the part of a pattern that a dns rule lets it learn.
  const learned = rules
    .flatMap(({ lookups = [] }) => lookups.map(pattern => hostFor(pattern, pattern)))
    .filter(({ hostName }) => patterns.some(pattern => matchDomainPattern(pattern, hostName) === true))
  return [...new Map([...learned, ...peers.flatMap(endsOf)].map(end => [end.title, end])).values()]
}

function endsOf({ target, when = true }: Peer): readonly AddressEndpoint[] {
  if (target?.type === 'domain') return [hostFor(target.written, target.pattern)]
  if (target?.type === 'nodes') return target.addresses ? [] : [NODES]
  // A conditional "all" is a placeholder for an unresolved peer, so it adds no ends.
  return target && (target.name !== 'all' || when === true) ? (ENTITIES.get(target.name) ?? []) : []
}

/** The wildcards stay in the name, so that no narrower pattern matches it. */
const hostFor = (written: string, pattern: string) => ({
  type: 'address' as const,
  title: pattern === '*' ? 'any DNS name' : displayText(written),
  ip: undefined,
  unknown: true,
  hostName: pattern.replace('**.', '*.*.'),
  // A request reads a name without a dot as a pod.
  ...(written.includes('.') && { requestName: formatHost({ type: 'host', host: displayText(written) }) }),
})

/**
 * Finds the Gateways and Ingresses of Cilium that a source can mean. An Ingress often has the name of its backend, so
 * an application of that name takes precedence, even if it is in no file,
 * unless the request has the kind.
 */
export function findCiliumProxies(end: End, cluster: ManifestIndex): Route[] {
  if (podLabelsOfEnd(end) || end.type === 'service') return []
  const name = nameOfEnd(end)
  const isNameTaken = ({ name, namespace, backends }: Route) =>
    [...cluster.workloadsIn(namespace), ...cluster.servicesIn(namespace)].some(object => object.name === name) ||
    backends.some(({ service }) => service.includes(name)) ||
    cluster.gaps.some(gap => isGapNamed(gap, { name, namespace }))
  const isMeant = (route: Route) => (end.type === 'workload' ? end.workload.kind === route.kind : !isNameTaken(route))
  const isNamed = (route: Route) => route.name === name && route.namespace === (namespaceOfEnd(end) ?? route.namespace)
  return cluster.routes.filter(route => route.isOfCilium && isNamed(route) && isMeant(route))
}

/** Whether a request shows that the network plugin is Cilium. */
export const showsCilium = ({ from, usesCilium = false }: ConnectionRequest, cluster: ManifestIndex): boolean =>
  usesCilium || findCiliumProxies(from, cluster).length > 0
