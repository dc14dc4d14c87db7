import type { Reach, ReachAddresses, ReachEnd, ReachVerdict } from '../../../api/reach.ts'
import { memoize } from '../../../base/memoize.ts'
import { buildDiagramNodes, type DiagramNode, verdictBetweenNodes, verdictWithinNode } from '../picture/actors.ts'

export type PeerMember = ReachEnd | ReachAddresses

/** Workloads that all policies treat alike, pods that no file shows, or addresses. */
export interface Peer {
  /** Peers are listed in the order of their ids. */
  id: number
  type: 'workloads' | 'pods' | 'addresses'
  /** Only workloads have one. It is "" if the files do not name it. */
  namespace: string | undefined
  inScope: boolean
  members: PeerMember[]
}

export interface PeerConnection {
  from: Peer
  to: Peer
  verdict: ReachVerdict
}

export interface PeerGraph {
  /** The peer "pods of other namespaces". It is the baseline for pods that no rule specifically selects. */
  otherPods: Peer | undefined
  /** All pairs with an end in the scope, also the denied ones. */
  connections: PeerConnection[]
}

/**
 * Converts the connection matrix to a list of edges with verdicts. A peer is a group of equivalent workloads, other
 * pods, or a set of IP ranges.
 */
export function buildPeerGraph(reach: Reach): PeerGraph {
  const nodes = buildDiagramNodes(reach).map((node, id) => ({ node, peer: toPeer(reach, node, id) }))
  const podConnections = nodes.flatMap(source =>
    nodes.flatMap(destination => {
      const verdict = findVerdict(reach, source.node, destination.node)
      return verdict ? [{ from: source.peer, to: destination.peer, verdict }] : []
    }),
  )
  const findAddressPeer = createAddressPeers(nodes.length)
  const addressConnections = nodes.flatMap(({ node, peer }) => connectAddresses(reach, node, peer, findAddressPeer))
  const peers = nodes.map(({ peer }) => peer)
  return {
    otherPods: peers.findLast(({ type }) => type === 'pods'),
    connections: [...podConnections, ...addressConnections],
  }
}

const toPeer = ({ ends }: Reach, node: DiagramNode, id: number): Peer => ({
  id,
  type: node.workload ? 'workloads' : 'pods',
  namespace: node.workload?.namespace,
  inScope: node.inScope,
  members: node.ends.flatMap(index => ends[index] ?? []),
})

function findVerdict(reach: Reach, from: DiagramNode, to: DiagramNode): ReachVerdict | undefined {
  if (!from.inScope && !to.inScope) return undefined
  return from === to ? verdictWithinNode(reach, from) : verdictBetweenNodes(reach, from, to)
}

/**
 * Returns a function that interns address peers. The key includes the ranges, because "any other address" differs
 * between workloads.
 */
function createAddressPeers(firstId: number): (addresses: ReachAddresses) => Peer {
  let nextId = firstId
  const peerByKey = memoize(
    (_key: string): Peer => ({ id: nextId++, type: 'addresses', namespace: undefined, inScope: false, members: [] }),
  )
  return addresses => {
    const peer = peerByKey([addresses.title, ...addresses.ranges].join())
    if (peer.members.length === 0) peer.members.push(addresses)
    return peer
  }
}

/**
 * Lists the connections between a workload and IP ranges, in both directions, if the user asked about it (`inScope`).
 */
function connectAddresses(
  { verdicts }: Reach,
  { workload, inScope }: DiagramNode,
  peer: Peer,
  findAddressPeer: (addresses: ReachAddresses) => Peer,
): PeerConnection[] {
  if (!workload || !inScope) return []
  return (['to', 'from'] as const).flatMap(direction =>
    workload.outside[direction].flatMap(addresses => {
      const verdict = verdicts[addresses.verdict]
      const addressPeer = findAddressPeer(addresses)
      const ends = direction === 'to' ? { from: peer, to: addressPeer } : { from: addressPeer, to: peer }
      return verdict ? [{ ...ends, verdict }] : []
    }),
  )
}

export const isAllowedConnection = ({ verdict }: PeerConnection): boolean =>
  verdict.allowed === 'all' || verdict.allowed === 'some'

export const isBetweenWorkloads = ({ from, to }: PeerConnection): boolean =>
  from.type === 'workloads' && to.type === 'workloads'

/** Each peer once, in the order in which they are listed. */
export const sortPeers = (peers: readonly Peer[]): Peer[] => [...new Set(peers)].sort((a, b) => a.id - b.id)
