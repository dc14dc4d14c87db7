/**
 * Models Cilium's entities. Cilium distinguishes pods, nodes and the outside world by identity, not by address
 * (pkg/policy/api/entity.go in Cilium 1.20).
 */

import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { anyHolds, type Condition, holdsOnlyIf, type Truth } from '../../contract/truth.ts'
import { API_SERVER_ENTITY, isApiServer } from './api-server.ts'
import { addressesOfEndpoint, type Endpoint, isSameAddress, type Location, type PodEndpoint } from './endpoint.ts'

const POD: readonly Location[] = ['pod']
const HOST: readonly Location[] = ['host']
const REMOTE_NODE: readonly Location[] = ['remote-node']
export const WORLD: readonly Location[] = ['world']
export const INGRESS: readonly Location[] = ['ingress']
const NODES = [...HOST, ...REMOTE_NODE]
const ELSEWHERE = [...REMOTE_NODE, ...WORLD]
const NO_POD = [...NODES, ...WORLD]

/**
 * Returns the possible locations of an endpoint. An IP that belongs to no known pod or node is assumed to be outside
 * the cluster.
 */
export function locationsOfEndpoint(end: Endpoint): readonly Location[] {
  if (end.locations) return end.locations
  if (end.type === 'pod') return end.hostNetwork ? NODES : POD
  if (end.isNode) return NODES
  return end.unknown && !end.hostName ? NO_POD : WORLD
}

export const isNodeEndpoint = (end: Endpoint): boolean => (end.type === 'pod' ? end.hostNetwork : end.isNode === true)

const locatedAt = memoizeByObject((end: Endpoint) =>
  memoize((locations: readonly Location[]): Endpoint => ({ ...end, locations })),
)

/**
 * Narrows the peer's locations relative to the selected pod: its own node or a remote node. A source whose address is
 * unknown, such as kube-apiserver, is assumed not to be the pod's own node.
 */
export function peerAsSeenFrom(selectedEnd: PodEndpoint, peer: Endpoint, side: 'egress' | 'ingress'): Endpoint {
  const locations = locationsOfEndpoint(peer)
  if (locations === NO_POD && side === 'ingress') return locatedAt(peer)(ELSEWHERE)
  if (locations === NODES && side === 'ingress' && isApiServer(peer)) return locatedAt(peer)(REMOTE_NODE)
  const addresses = locations === NODES && selectedEnd.hostIPs.length > 0 ? addressesOfEndpoint(peer) : []
  if (addresses.length === 0) return peer
  return locatedAt(peer)(addresses.some(ip => selectedEnd.hostIPs.some(isSameAddress(ip))) ? HOST : REMOTE_NODE)
}

/** Returns one copy of the endpoint for each possible location outside the pod network. */
export const splitByLocation = (end: Endpoint): Endpoint[] =>
  [HOST, REMOTE_NODE, WORLD].filter(locations => matchLocations(end, locations) !== false).map(locatedAt(end))

const WORDS: Readonly<Record<Location, string>> = {
  pod: 'in a pod',
  host: 'on the same node',
  'remote-node': 'on another node',
  world: 'outside the cluster',
  ingress: "in Cilium's Ingress",
}

export const locationCondition = ({ title }: Endpoint, locations: readonly Location[]): readonly Condition[] =>
  holdsOnlyIf(`where ${title} runs`, `${title} is ${locations.map(location => WORDS[location]).join(' or ')}`)

export function matchLocations(end: Endpoint, wanted: readonly Location[]): Truth {
  const possible = locationsOfEndpoint(end)
  const fitting = possible.filter(location => wanted.includes(location))
  return fitting.length === possible.length || (fitting.length > 0 && locationCondition(end, fitting))
}

/** "cluster-mesh" adds the endpoints of other clusters, which a request cannot name. */
export const CLUSTER_ENTITIES = ['cluster', 'cluster-mesh']

/**
 * The locations that each entity covers. Entities such as "init" and "health" are omitted, because a request cannot
 * name them.
 */
const ENTITIES = new Map(
  Object.entries({
    all: [...POD, ...NO_POD, ...INGRESS],
    ...Object.fromEntries(CLUSTER_ENTITIES.map(name => [name, [...POD, ...NODES, ...INGRESS]])),
    ingress: INGRESS,
    host: HOST,
    'remote-node': REMOTE_NODE,
    world: WORLD,
  }),
)

export function matchEntity(name: string, end: Endpoint): Truth {
  const isThere = matchLocations(end, ENTITIES.get(name) ?? [])
  return name === API_SERVER_ENTITY || CLUSTER_ENTITIES.includes(name)
    ? anyHolds([isThere, hasApiServerAddress(end)])
    : isThere
}

/**
 * Matches the entity kube-apiserver. It covers the endpoints of the Service "kubernetes", and so the whole node on
 * which kube-apiserver runs.
 */
function hasApiServerAddress(end: Endpoint): Truth {
  if (isApiServer(end)) return true
  const mayBe = isNodeEndpoint(end) || (end.type === 'address' && end.unknown === true && !end.hostName)
  return mayBe && holdsOnlyIf('the addresses of kube-apiserver', `${end.title} has an address of kube-apiserver`)
}
