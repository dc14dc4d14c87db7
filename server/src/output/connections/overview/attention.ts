/**
 * Finds the connections that the overview highlights: connections that one side's policy allows but the other side's
 * policy denies, and destinations that are open to all sources.
 */
import { joinPortRanges } from '../../../analyzers/shared/port-ranges.ts'
import type { ReachSide, ReachVerdict } from '../../../api/reach.ts'
import { listVerdictDependencies } from '../words.ts'
import {
  isAllowedConnection,
  isBetweenWorkloads,
  type Peer,
  type PeerConnection,
  type PeerGraph,
} from './connections.ts'

/**
 * Finds denied connections that the policies on `side` specifically allow: web has an egress rule for db, but db has no
 * ingress rule for web. Rules for all pods are ignored, and so are rules that already allow some connection with the
 * peer's namespace.
 */
export function findOneSided({ connections, otherPods }: PeerGraph, side: 'egress' | 'ingress'): PeerConnection[] {
  const [policyEnd, peerEnd] = side === 'egress' ? (['from', 'to'] as const) : (['to', 'from'] as const)
  const resultForUnmatchedPeers = new Map(
    connections
      .filter(connection => connection[peerEnd] === otherPods)
      .map(connection => [connection[policyEnd], connection.verdict[side]]),
  )
  const explicitlyAllowedConnections = connections.filter(
    connection =>
      isBetweenWorkloads(connection) &&
      allowsMore(connection.verdict[side], resultForUnmatchedPeers.get(connection[policyEnd])),
  )
  // Denials in a large answer do not name their policies, so the workload also identifies a rule.
  const listRuleKeys = (connection: PeerConnection) => [
    `workload ${connection[policyEnd].id} ${connection[peerEnd].namespace}`,
    `policies ${connection.verdict[side].policies} ${connection[peerEnd].namespace}`,
  ]
  const usedRules = new Set(
    explicitlyAllowedConnections.filter(({ verdict }) => verdict.allowed !== 'none').flatMap(listRuleKeys),
  )
  return explicitlyAllowedConnections.filter(
    connection => connection.from !== connection.to && !listRuleKeys(connection).some(key => usedRules.has(key)),
  )
}

/** Checks whether a side allows more for this peer than for pods that its rules do not specifically select. */
function allowsMore(result: ReachSide, forUnmatchedPeers: ReachSide | undefined): boolean {
  if (result.why !== 'policies' || result.allowed === 'none' || result.allowed === 'depends') return false
  if (forUnmatchedPeers?.allowed === 'none') return true
  if (forUnmatchedPeers?.allowed !== 'some' || forUnmatchedPeers.dependsOn) return false
  if (result.allowed === 'all') return true
  // A side does not list its ports, so identity is compared instead. Sides that name their policies are interned by
  // ports and rules.
  return result !== forUnmatchedPeers && result.policies.length > 0 && forUnmatchedPeers.policies.length > 0
}

/** Whether only the network plugin knows the verdict, because an end uses hostNetwork. */
export const isLeftToPlugin = ({ verdict }: PeerConnection): boolean =>
  verdict.allowed === 'depends' && !verdict.certain && listVerdictDependencies(verdict).length === 0

/** Workloads that accept the same ports from all sources. */
export interface OpenDestination {
  audience: 'everyone' | 'every pod'
  /** A connection with these ports, if possible from an end that a request can name. */
  example: PeerConnection
  /** The connections that need no row of their own: they have these ports, and their source has no egress policy. */
  implied: PeerConnection[]
}

export function findOpenDestinations({ connections, otherPods }: PeerGraph): OpenDestination[] {
  const unrestricted = connections.filter(
    connection => connection.to.inScope && connection.verdict.egress.why !== 'policies' && !isLeftToPlugin(connection),
  )
  return [...Map.groupBy(unrestricted, ({ to }) => to).values()].flatMap(incoming =>
    toOpenDestination(incoming, otherPods),
  )
}

/**
 * Checks whether a destination has ports that every pod can reach, so that the overview can show one line for all
 * sources. Returns that summary, or []. `otherPods` stands for arbitrary pods that are not in the files.
 * `impliedConnections` allow no further ports, so the summary replaces them.
 */
function toOpenDestination(
  incomingConnections: readonly PeerConnection[],
  otherPods: Peer | undefined,
): OpenDestination[] {
  const fromArbitraryPod = incomingConnections.find(({ from }) => from === otherPods)
  if (!fromArbitraryPod || !isAllowedConnection(fromArbitraryPod)) return []
  const allowsOpenPorts = (connection: PeerConnection) =>
    isAllowedConnection(connection) && hasPortsOf(connection.verdict, fromArbitraryPod.verdict)
  const podConnections = incomingConnections.filter(({ from }) => from.type !== 'addresses')
  if (!podConnections.every(allowsOpenPorts)) return []
  const isOpenToAddresses = incomingConnections.every(allowsOpenPorts)
  const openConnections = isOpenToAddresses ? incomingConnections : podConnections
  const impliedConnections = openConnections.filter(({ verdict }) => hasPortsOf(fromArbitraryPod.verdict, verdict))
  const example = impliedConnections.findLast(({ from, to }) => from.type !== 'pods' && from !== to) ?? fromArbitraryPod
  return [{ audience: isOpenToAddresses ? 'everyone' : 'every pod', example, implied: impliedConnections }]
}

function hasPortsOf(wider: ReachVerdict, narrower: ReachVerdict): boolean {
  if (wider === narrower || wider.allowed === 'all') return true
  const ranges = joinPortRanges(wider.ports)
  return narrower.ports.every(({ protocol, first, last }) =>
    ranges.some(range => range.protocol === protocol && range.first <= first && last <= range.last),
  )
}
