/**
 * Adjusts the policies' decision for special cases: loopback, the pod's own node, hostNetwork and other policy engines.
 */
import { ANY_POD } from '../../../request/line/connection.ts'
import { type Condition, FILLED_IN, holdsOnlyIf } from '../../contract/truth.ts'
import { combineCases, type PortDecision, uncertainPorts } from './decision.ts'
import { type Endpoint, isLoopback, isSameAddress, type PodEndpoint } from './endpoint.ts'
import { locationCondition, locationsOfEndpoint } from './locations.ts'
import type { PolicyDecision } from './policy-set.ts'
import { EVERY_PORT, intersectPorts, type PortSet, unionOfPorts } from './port-set.ts'
import type { SelectedPolicy, TrafficSide } from './selection.ts'

/** The ports that a policy may block, if it is not evaluated and cannot allow anything. */
export interface FilteredPorts {
  title: string
  ports: PortSet<unknown>
}

export interface SideDecision extends PortDecision {
  why: 'address' | 'unselected' | 'policies' | 'loopback' | 'node-local' | 'host-network' | 'host-network-peer'
  byPolicies: PolicyDecision
  /** A policy that is not evaluated, and that can change the result for every port. */
  engine: { title: string } | undefined
  filters?: readonly FilteredPorts[]
  /** Unknown facts that the result depends on, apart from the policies' conditions. These are not unread sources. */
  unknownConditions: readonly Condition[]
}

/** The policies of one end for one direction. */
export interface SidePolicies {
  side: TrafficSide
  policies: readonly SelectedPolicy[]
  /** A NetworkPolicy may apply to the end, and the network plugin is unknown. */
  isPluginDependent: boolean
  isCilium: boolean
}

/** Determines whether the policies decide a side, or which special case takes precedence. */
export function findDecisionBasis(
  selectedEnd: Endpoint,
  peer: Endpoint,
  sidePolicies: SidePolicies,
): SideDecision['why'] {
  const { policies, isPluginDependent } = sidePolicies
  if (selectedEnd.type === 'address') return 'address'
  if (isLoopback(peer)) return 'loopback'
  if (selectedEnd.hostNetwork && isPluginDependent) return 'host-network'
  if (policies.length === 0) return 'unselected'
  if (isExemptNode(selectedEnd, peer, sidePolicies)) return 'node-local'
  if (peer.type === 'pod' && peer.hostNetwork && isPluginDependent) return 'host-network-peer'
  return isSamePod(selectedEnd, peer) && !selectedEnd.unknown ? 'loopback' : 'policies'
}

/**
 * Checks whether the peer is the pod's own node, and exempt from isolation. Every plugin exempts ingress from the node;
 * only Cilium isolates egress to it.
 */
function isExemptNode(pod: PodEndpoint, peer: Endpoint, { side, isCilium }: SidePolicies): boolean {
  if (side === 'ingress' && locationsOfEndpoint(peer).every(location => location === 'host')) return true
  return !isCilium && peer.type === 'address' && peer.ip !== undefined && pod.hostIPs.some(isSameAddress(peer.ip))
}

/**
 * Merges the decisions for each possible location of the peer, such as the pod's own node or a remote node. Rules for
 * different locations can together allow a port that no single rule certainly allows.
 */
export function combineLocations(
  decision: SideDecision,
  locationDecisions: readonly (SideDecision & { end: Endpoint })[],
): SideDecision {
  const combinedPorts = combineCases(locationDecisions)
  // The pod's own node is exempt from isolation. If the peer may be there, uncertain ports depend on its location.
  const nonExemptPeers = locationDecisions.filter(({ why }) => why !== 'node-local').map(({ end }) => end)
  const [nonExemptPeer] =
    nonExemptPeers.length < locationDecisions.length && uncertainPorts(combinedPorts).length > 0 ? nonExemptPeers : []
  const unknownConditions = nonExemptPeer
    ? [...decision.unknownConditions, ...locationCondition(nonExemptPeer, nonExemptPeers.flatMap(locationsOfEndpoint))]
    : decision.unknownConditions
  return { ...decision, ...combinedPorts, unknownConditions }
}

/** The same pod by name: replicas of a workload are different pods, and so are two ends "shop/*". */
export const isSamePod = (a: Endpoint, b: Endpoint): boolean =>
  a.type === 'pod' &&
  b.type === 'pod' &&
  a.podName !== undefined &&
  a.podName !== ANY_POD &&
  a.podName === b.podName &&
  a.namespace === b.namespace

export const dependencyOnEngine = ({ title }: { title: string }): readonly Condition[] => holdsOnlyIf(title, '')

const NO_GAPS: readonly Condition[] = []

const mayUseHostNetwork = (end: Endpoint): boolean => end.type === 'pod' && end.workload?.mayUseHostNetwork === true

/**
 * Lists the unknown facts about the ends that the verdict depends on: how the plugin treats hostNetwork, whether a
 * template enables hostNetwork, and whether an unknown name is one pod or has replicas.
 */
export function findUnknownConditions(
  why: SideDecision['why'],
  selectedEnd: Endpoint,
  peer: Endpoint,
): readonly Condition[] {
  if (why === 'host-network' || why === 'host-network-peer') {
    const { title } = why === 'host-network' ? selectedEnd : peer
    return [{ on: `the network plugin, because ${title} uses hostNetwork`, holds: () => '' }]
  }
  if (why !== 'policies') return NO_GAPS
  if (isSamePod(selectedEnd, peer))
    return [
      {
        on: `whether ${selectedEnd.title} is one pod`,
        holds: () => `the ends are two replicas of ${selectedEnd.title}`,
      },
    ]
  if (!mayUseHostNetwork(selectedEnd) && !mayUseHostNetwork(peer)) return NO_GAPS
  return [selectedEnd, peer]
    .filter(mayUseHostNetwork)
    .map(({ title }) => ({ ...FILLED_IN, holds: () => `${title} does not use hostNetwork` }))
}

/**
 * Applies the special case in `why` to the policies' decision. A port whose verdict is unknown ends up in both
 * `mayAllow` and `mayDeny`.
 */
export function decideSide(side: Omit<SideDecision, keyof PortDecision>): SideDecision {
  const { why, byPolicies, engine, unknownConditions } = side
  const { mayAllow, mayDeny, delegated } = byPolicies
  const addPorts = (set: PortDecision['mayAllow'], ports: PortSet<unknown> = EVERY_PORT) =>
    unionOfPorts([...set, ...ports.map(range => ({ ...range, reasons: [] }))])
  // A policy that is not evaluated, such as another engine's, could allow or deny any port.
  if (engine) return { ...side, mayAllow: addPorts(mayAllow), mayDeny: addPorts(mayDeny) }
  if (why === 'host-network' || why === 'host-network-peer')
    return { ...side, mayAllow: addPorts(mayAllow, delegated), mayDeny: addPorts(mayDeny, delegated) }
  if (why === 'loopback') return { ...side, mayAllow: EVERY_PORT, mayDeny: [] }
  if (why === 'node-local') {
    // The pod is not isolated from its node, but a rule can still deny the traffic.
    const portsDeniedBy = (action: string) =>
      mayDeny.filter(({ reasons }) => reasons.some(reason => reason.action === action))
    return { ...side, mayAllow: addPorts(mayAllow, portsDeniedBy('Isolate')), mayDeny: portsDeniedBy('Deny') }
  }
  // The remaining unknown facts (`unknownConditions`), such as whether a template enables hostNetwork, can only undo a denial.
  return { ...side, mayAllow: unknownConditions.length > 0 ? addPorts(mayAllow) : mayAllow, mayDeny }
}

export function addFilters(decision: SideDecision, allFilters: readonly FilteredPorts[]): SideDecision {
  const filters = allFilters
    .map(({ title, ports }) => ({ title, ports: intersectPorts(ports, decision.mayAllow) }))
    .filter(({ ports }) => ports.length > 0)
  if (filters.length === 0) return decision
  const blocked = filters.flatMap(({ ports }) => ports).map(range => ({ ...range, reasons: [] }))
  return { ...decision, filters, mayDeny: unionOfPorts([...decision.mayDeny, ...blocked]) }
}
