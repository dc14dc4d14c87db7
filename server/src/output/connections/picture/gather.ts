import type { ReachVerdict } from '../../../api/reach.ts'
import { formatWholeNamespace } from '../names.ts'
import { listVerdictDependencies } from '../words.ts'
import { type DiagramNode, isConnectionDrawn, isNodeIsolated, type NodeContent } from './actors.ts'

/** The other end of a connection, and its verdict. */
export interface ConnectedNode {
  /** undefined: addresses. */
  actor: DiagramNode | undefined
  group: NodeContent
  verdict: ReachVerdict
}

/**
 * Options for naming merged peers. `everybody` is the title for all peers together, and `side` is the direction in
 * which the peers' own policies apply.
 */
export interface Naming {
  everybody: string
  side: 'egress' | 'ingress'
  /** Some isolated peers were excluded from the input, so a merged title must not claim all peers. */
  partly: boolean
}

/**
 * Merges a workload's peers to reduce the number of edges. If the same ports are allowed for all peers, all pods or a
 * whole namespace, one summary node such as "all workloads in shop" replaces them.
 */
export function mergeConnectedNodes(connectedNodes: readonly ConnectedNode[], naming: Naming): ConnectedNode[] {
  // An undecided peer without allowed ports is ignored. A denied peer stays, and prevents merging its group.
  const peers = connectedNodes.filter(({ verdict }) => verdict.allowed !== 'depends' || verdict.ports.length > 0)
  const unmergedPeers = new Set(peers.filter(({ verdict }) => isConnectionDrawn(verdict)))
  if (unmergedPeers.size < 2) return [...unmergedPeers]
  const summaryNodes: ConnectedNode[] = []
  for (const { members, group, minSize } of listMergeCandidates(peers, naming)) {
    const [first] = members
    const areAllUnmerged = members.every(member => unmergedPeers.has(member))
    if (!first || members.length < minSize || !areAllUnmerged || !members.every(isLike(first))) continue
    summaryNodes.push({ actor: undefined, group, verdict: first.verdict })
    for (const member of members) unmergedPeers.delete(member)
  }
  return [...summaryNodes, ...unmergedPeers]
}

interface NodeGroup {
  members: readonly ConnectedNode[]
  group: NodeContent
  /** Fewer members than this are not merged. */
  minSize: number
}

/** Titles for all ends except those whose own policies deny the connection. */
const PARTIAL_TITLES = {
  egress: { anyone: 'any source that can send it', pods: 'any pod that can send it' },
  ingress: { anyone: 'any destination that accepts it', pods: 'any pod that accepts it' },
} as const

/** Lists the candidate groups for merging, broadest first: all ends, all pods, then each namespace. */
function listMergeCandidates(peers: readonly ConnectedNode[], naming: Naming): NodeGroup[] {
  const pods = peers.filter(({ actor }) => actor !== undefined)
  return [
    ...listBroadGroups('anyone', naming.everybody, peers, naming),
    ...listBroadGroups('pods', 'any pod', pods, naming),
    ...listNamespaceGroups(pods),
  ]
}

/**
 * Returns two candidates for a summary node: all the peers ("any pod"), and as a fallback, only the peers that their
 * own policies do not restrict ("any pod that accepts it").
 */
function listBroadGroups(
  type: 'anyone' | 'pods',
  title: string,
  peers: readonly ConnectedNode[],
  { side, partly: hasExcludedPeers }: Naming,
): NodeGroup[] {
  const unrestrictedPeers = peers.filter(peer => isUnrestricted(peer, side))
  const isPartial = hasExcludedPeers || unrestrictedPeers.length < peers.length
  const fallbackTitle = isPartial ? PARTIAL_TITLES[side][type] : title
  return [
    { members: hasExcludedPeers ? [] : peers, minSize: 2, group: { type, title, ends: [] } },
    { members: unrestrictedPeers, minSize: 2, group: { type, title: fallbackTitle, ends: [] } },
  ]
}

const isUnrestricted = ({ actor, verdict }: ConnectedNode, side: Naming['side']): boolean =>
  (actor?.workload && !isNodeIsolated(actor, side)) || verdict[side].why !== 'policies'

function listNamespaceGroups(pods: readonly ConnectedNode[]): NodeGroup[] {
  const podsByNamespace = Map.groupBy(pods, ({ actor }) => actor?.workload?.namespace || undefined)
  podsByNamespace.delete(undefined)
  return Array.from(podsByNamespace, ([namespace, members]) => ({
    members,
    minSize: 3,
    group: { type: 'pods', title: formatWholeNamespace(namespace ?? ''), ends: [] },
  }))
}

const isLike =
  ({ verdict }: ConnectedNode) =>
  (otherNode: ConnectedNode): boolean =>
    verdict === otherNode.verdict || signature(verdict) === signature(otherNode.verdict)

const signature = (verdict: ReachVerdict): string =>
  JSON.stringify([verdict.allowed, verdict.ports, verdict.allowed === 'depends' && listVerdictDependencies(verdict)])
