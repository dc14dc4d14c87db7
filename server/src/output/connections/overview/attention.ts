/** Finds the connections that deserve a look. */
import { joinPortRanges } from '../../../analyzers/port-ranges.ts'
import type { ReachSide, ReachVerdict } from '../../../api/reach.ts'
import { groupBy } from '../../../base/group-by.ts'
import { listVerdictDependencies } from '../words.ts'
import {
  isAllowedConnection,
  isBetweenWorkloads,
  type Peer,
  type PeerConnection,
  type PeerGraph,
} from './connections.ts'

/**
 * The denied connections for which the policies of one side name the other end. A rule for all pods names no one, and a
 * rule for a namespace has served its purpose if it opens one connection with it.
 */
export function findOneSided({ connections, otherPods }: PeerGraph, side: 'egress' | 'ingress'): PeerConnection[] {
  const [focusedNode, peer] = side === 'egress' ? (['from', 'to'] as const) : (['to', 'from'] as const)
  const resultForUnmatchedPeers = new Map(
    connections
      .filter(connection => connection[peer] === otherPods)
      .map(connection => [connection[focusedNode], connection.verdict[side]]),
  )
  const named = connections.filter(
    connection =>
      isBetweenWorkloads(connection) &&
      allowsMore(connection.verdict[side], resultForUnmatchedPeers.get(connection[focusedNode])),
  )
  // Denials in a large answer do not name their policies, so the workload also identifies a rule.
  const listRuleKeys = (connection: PeerConnection) => [
    `workload ${connection[focusedNode].id} ${connection[peer].namespace}`,
    `policies ${connection.verdict[side].policies} ${connection[peer].namespace}`,
  ]
  const usedRules = new Set(named.filter(({ verdict }) => verdict.allowed !== 'none').flatMap(listRuleKeys))
  return named.filter(
    connection => connection.from !== connection.to && !listRuleKeys(connection).some(key => usedRules.has(key)),
  )
}

/** Whether a side allows more than it does for pods that it does not name. */
function allowsMore(result: ReachSide, forUnmatchedPeers: ReachSide | undefined): boolean {
  if (result.why !== 'policies' || result.allowed === 'none' || result.allowed === 'depends') return false
  if (forUnmatchedPeers?.allowed === 'none') return true
  if (forUnmatchedPeers?.allowed !== 'some' || forUnmatchedPeers.dependsOn) return false
  if (result.allowed === 'all') return true
  // A side does not list its ports, but sides with the same ports and rules are one object, if they name their policies.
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
  return [...groupBy(unrestricted, ({ to }) => to).values()].flatMap(incoming => toOpenDestination(incoming, otherPods))
}

function toOpenDestination(incoming: readonly PeerConnection[], otherPods: Peer | undefined): OpenDestination[] {
  const fromUnmatchedPeers = incoming.find(({ from }) => from === otherPods)
  if (!fromUnmatchedPeers || !isAllowedConnection(fromUnmatchedPeers)) return []
  const isAdmitted = (connection: PeerConnection) =>
    isAllowedConnection(connection) && hasPortsOf(connection.verdict, fromUnmatchedPeers.verdict)
  const fromPods = incoming.filter(({ from }) => from.type !== 'addresses')
  if (!fromPods.every(isAdmitted)) return []
  const isOpenToAddresses = incoming.every(isAdmitted)
  const admitted = isOpenToAddresses ? incoming : fromPods
  const implied = admitted.filter(({ verdict }) => hasPortsOf(fromUnmatchedPeers.verdict, verdict))
  const example = implied.findLast(({ from, to }) => from.type !== 'pods' && from !== to) ?? fromUnmatchedPeers
  return [{ audience: isOpenToAddresses ? 'everyone' : 'every pod', example, implied }]
}

function hasPortsOf(wider: ReachVerdict, narrower: ReachVerdict): boolean {
  if (wider === narrower || wider.allowed === 'all') return true
  const ranges = joinPortRanges(wider.ports)
  return narrower.ports.every(({ protocol, first, last }) =>
    ranges.some(range => range.protocol === protocol && range.first <= first && last <= range.last),
  )
}
