import type { Reach, ReachVerdict } from '../../../api/reach.ts'
import { type DiagramNode, isConnectionDrawn, isNodeIsolated, type NodeContent, verdictBetweenNodes } from './actors.ts'
import { type ConnectedNode, mergeConnectedNodes } from './gather.ts'

interface DiagramEdge {
  from: NodeContent
  to: NodeContent
  verdict: ReachVerdict
}

/** All connections that a rule allows, from or to the workloads in the scope. */
export function buildDiagramEdges(reach: Reach, actors: readonly DiagramNode[]): DiagramEdge[] {
  const scopedActors = actors.filter(({ inScope }) => inScope)
  return [
    ...scopedActors
      .filter(actor => isNodeIsolated(actor, 'ingress'))
      .flatMap(to => buildIncomingEdges(reach, actors, to)),
    ...scopedActors.flatMap(from => buildOutgoingEdges(reach, actors, from)),
    ...scopedActors.filter(actor => !isNodeIsolated(actor, 'ingress')).flatMap(to => fromIsolated(reach, actors, to)),
  ]
}

/** Builds the incoming edges of an in-scope workload that is isolated for ingress. */
function buildIncomingEdges(reach: Reach, actors: readonly DiagramNode[], to: DiagramNode): DiagramEdge[] {
  const others = actors.flatMap(actor => connectedPeer(actor, to, verdictBetweenNodes(reach, actor, to)))
  const sources = mergeConnectedNodes([...others, ...addresses(reach, to, 'from')], {
    everybody: 'anyone',
    side: 'egress',
    partly: false,
  })
  return sources.map(({ group, verdict }) => ({ from: group, to, verdict }))
}

/** Builds the outgoing edges of an in-scope workload, except the edges that `buildIncomingEdges` already covers. */
function buildOutgoingEdges(reach: Reach, nodes: readonly DiagramNode[], from: DiagramNode): DiagramEdge[] {
  const drawsOwnIncomingEdges = (node: DiagramNode) => node.inScope && isNodeIsolated(node, 'ingress')
  const remainingNodes = nodes.filter(node => !drawsOwnIncomingEdges(node))
  const podPeers = remainingNodes.flatMap(node => connectedPeer(node, from, verdictBetweenNodes(reach, from, node)))
  const destinations = mergeConnectedNodes([...podPeers, ...addresses(reach, from, 'to')], {
    everybody: 'anywhere',
    side: 'ingress',
    partly: remainingNodes.length < nodes.length,
  })
  return destinations.map(({ group, verdict }) => ({ from, to: group, verdict }))
}

/** Builds the edges into a non-isolated workload that the egress rules of out-of-scope sources allow. */
const fromIsolated = (reach: Reach, actors: readonly DiagramNode[], to: DiagramNode): DiagramEdge[] =>
  actors.flatMap(from => {
    const verdict = verdictBetweenNodes(reach, from, to)
    return !from.inScope && verdict && isConnectionDrawn(verdict) ? [{ from, to, verdict }] : []
  })

const connectedPeer = (
  actor: DiagramNode,
  focusedNode: DiagramNode,
  verdict: ReachVerdict | undefined,
): ConnectedNode[] => (actor === focusedNode || !verdict ? [] : [{ actor, group: actor, verdict }])

const addresses = ({ verdicts }: Reach, { workload }: DiagramNode, direction: 'from' | 'to'): ConnectedNode[] =>
  (workload?.outside[direction] ?? []).flatMap(({ title, verdict: number }) => {
    const verdict = verdicts[number]
    return verdict ? [{ actor: undefined, group: { type: 'addresses' as const, title, ends: [] }, verdict }] : []
  })
