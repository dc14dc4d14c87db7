import type { ReachVerdict } from '../../../api/reach.ts'
import { groupBy } from '../../../base/group-by.ts'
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
 * Merges a workload's peers to reduce the number of edges. If the same rules allow the same ports for all ends, all
 * pods or a whole namespace, one summary node replaces them.
 */
export function mergeConnectedNodes(connectedNodes: readonly ConnectedNode[], naming: Naming): ConnectedNode[] {
  const others = connectedNodes.filter(({ verdict }) => verdict.allowed !== 'depends' || verdict.ports.length > 0)
  const rest = new Set(others.filter(({ verdict }) => isConnectionDrawn(verdict)))
  if (rest.size < 2) return [...rest]
  const lines: ConnectedNode[] = []
  for (const { members, group, least } of groupsOf(others, naming)) {
    const [first] = members
    const isNew = members.every(member => rest.has(member))
    if (!first || members.length < least || !isNew || !members.every(isLike(first))) continue
    lines.push({ actor: undefined, group, verdict: first.verdict })
    for (const member of members) rest.delete(member)
  }
  return [...lines, ...rest]
}

interface NodeGroup {
  members: readonly ConnectedNode[]
  group: NodeContent
  least: number
}

/** Titles for all ends except those whose own policies deny the connection. */
const PARTIAL_TITLES = {
  egress: { anyone: 'any source that can send it', pods: 'any pod that can send it' },
  ingress: { anyone: 'any destination that accepts it', pods: 'any pod that accepts it' },
} as const

/**
 * Lists the candidate groups for merging, broadest first: all ends, all pods, then each namespace. `least` is the
 * minimum size for a merge.
 */
function groupsOf(others: readonly ConnectedNode[], { everybody, side, partly }: Naming): NodeGroup[] {
  const pods = others.filter(({ actor }) => actor !== undefined)
  const open = (members: readonly ConnectedNode[]) =>
    members.filter(
      ({ actor, verdict }) => (actor?.workload && !isNodeIsolated(actor, side)) || verdict[side].why !== 'policies',
    )
  const group = (
    type: 'anyone' | 'pods',
    title: string,
    members: readonly ConnectedNode[],
    least: number,
  ): NodeGroup => {
    const isSome = partly || open(members).length < members.length
    return {
      members: open(members),
      least,
      group: { type, title: isSome ? PARTIAL_TITLES[side][type] : title, ends: [] },
    }
  }
  const namespaces = groupBy(pods, ({ actor }) => actor?.workload?.namespace || undefined)
  namespaces.delete(undefined)
  return [
    { members: partly ? [] : others, least: 2, group: { type: 'anyone', title: everybody, ends: [] } },
    group('anyone', everybody, others, 2),
    { members: partly ? [] : pods, least: 2, group: { type: 'pods', title: 'any pod', ends: [] } },
    group('pods', 'any pod', pods, 2),
    ...Array.from(namespaces, ([namespace, members]) => ({
      members,
      least: 3,
      group: { type: 'pods' as const, title: `everything in ${namespace}`, ends: [] },
    })),
  ]
}

const isLike =
  ({ verdict }: ConnectedNode) =>
  (otherNode: ConnectedNode): boolean =>
    verdict === otherNode.verdict || signature(verdict) === signature(otherNode.verdict)

const signature = (verdict: ReachVerdict): string =>
  JSON.stringify([verdict.allowed, verdict.ports, verdict.allowed === 'depends' && listVerdictDependencies(verdict)])
