import type { Reach, ReachVerdict } from '../../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { formatAllowedPorts, formatInInstallation, listVerdictDependencies } from '../words.ts'
import {
  buildDiagramNodes,
  type DiagramNode,
  isConnectionDrawn,
  isNodeIsolated,
  type NodeContent,
  verdictWithinNode,
} from './actors.ts'
import { buildDiagramEdges } from './lines.ts'
import { formatReachTitle, type Missing, reachNotes } from './notes.ts'

/** The content of a drawing, before the layout. */
export interface Picture {
  title: string
  nodes: PictureNode[]
  edges: PictureEdge[]
  /** What is not drawn, and facts that no line shows. */
  notes: string[]
}

export interface PictureNode {
  type: NodeContent['type']
  title: string
  /** Facts that no line shows: "no policy selects it". */
  marks: string[]
  /** The number of an end that the node represents. */
  end: number | undefined
}

/** A connection that a rule allows. */
interface PictureEdge {
  /** Numbers of nodes. */
  from: number
  to: number
  verdict: ReachVerdict
}

export interface PictureLimits {
  nodes: number
  edges: number
}

/**
 * Builds the graph of allowed connections, up to `limits`. Only connections that a rule allows get an edge. Workloads
 * that no policy isolates get a text mark instead.
 */
export function buildReachPicture(reach: Reach, limits: PictureLimits = DISPLAY_LIMITS.picture): Picture {
  const diagramNodes = buildDiagramNodes(reach)
  const diagramEdges = buildDiagramEdges(reach, diagramNodes)
  const registry = createNodeRegistry(reach, limits.nodes)
  const edges: PictureEdge[] = []
  for (const { from, to, verdict } of diagramEdges) {
    if (edges.length >= limits.edges) break
    const source = registry.nodeOf(from, 'from')
    const destination = registry.nodeOf(to, 'to')
    if (source !== undefined && destination !== undefined) edges.push({ from: source, to: destination, verdict })
  }
  const nodesInScope = diagramNodes.filter(({ inScope }) => inScope)
  // This also registers the workloads that have no edge. `nodeOf` returns undefined if the picture is full.
  const drawnNodes = nodesInScope.filter(node => registry.nodeOf(node, 'to') !== undefined)
  const omittedWorkloads = nodesInScope.flatMap(node => (drawnNodes.includes(node) ? [] : node.ends))
  const omittedCounts: Missing = {
    edges: diagramEdges.length - edges.length,
    workloads: omittedWorkloads.length + reach.leftOut,
  }
  return { title: formatReachTitle(reach), nodes: registry.nodes, edges, notes: reachNotes(reach, omittedCounts) }
}

/**
 * Creates a registry whose `nodeOf` returns a node's index, adding the node if needed, or undefined beyond `maxNodes`.
 * A workload gets one node. Other peers, such as "any pod", get separate source and destination nodes, because no path
 * leads through them.
 */
function createNodeRegistry(reach: Reach, maxNodes: number) {
  const indexByKey = new Map<string, number>()
  const nodes: PictureNode[] = []
  return {
    nodes,
    nodeOf(group: NodeContent | DiagramNode, side: 'from' | 'to'): number | undefined {
      const key = group.type === 'workload' ? `${group.ends}` : `${side} ${group.title}`
      const existingIndex = indexByKey.get(key)
      if (existingIndex !== undefined || nodes.length >= maxNodes) return existingIndex
      const marks = 'inScope' in group && group.inScope ? listWorkloadMarks(reach, group) : []
      indexByKey.set(key, nodes.length)
      return nodes.push({ type: group.type, title: group.title, marks, end: group.ends[0] }) - 1
    },
  }
}

/**
 * Lists the annotations for a workload's box, for facts that edges cannot show: "no policy selects it", "no egress
 * allowed".
 */
export function listWorkloadMarks(reach: Reach, node: DiagramNode): string[] {
  if (node.workload?.hostNetwork) return ['hostNetwork: depends on the plugin']
  const isEgressIsolated = isNodeIsolated(node, 'egress')
  const isIngressIsolated = isNodeIsolated(node, 'ingress')
  const ownPodsVerdict = verdictWithinNode(reach, node)
  const incomingVerdicts = verdictsWith(reach, node, 'from')
  const outgoingVerdicts = verdictsWith(reach, node, 'to')
  const unknownInputs = new Set([
    ...incomingVerdicts.flatMap(({ ingress }) => ingress.dependsOn ?? []),
    ...outgoingVerdicts.flatMap(({ egress }) => egress.dependsOn ?? []),
  ])
  // Rules can deny traffic without isolating the pod.
  const unisolatedSides = [
    ...(isIngressIsolated ? [] : incomingVerdicts.map(verdict => verdict.ingress)),
    ...(isEgressIsolated ? [] : outgoingVerdicts.map(verdict => verdict.egress)),
  ]
  const denyingPolicyTitles = [...new Set(unisolatedSides.flatMap(({ policies }) => policies))].map(
    i => reach.policies[i]?.title ?? '',
  )
  const isSelected = unisolatedSides.some(({ why }) => why === 'policies')
  const allowsOwnPods = ownPodsVerdict !== undefined && isConnectionDrawn(ownPodsVerdict)
  const negation = allowsOwnPods ? 'no other' : 'no'
  return [
    ...(unknownInputs.size > 1
      ? ['some connections are uncertain']
      : Array.from(unknownInputs, reason => `depends on ${reason}`)),
    ...(isEgressIsolated || isIngressIsolated || unknownInputs.size > 0
      ? []
      : [isSelected ? 'not isolated' : 'no policy selects it']),
    ...(isIngressIsolated && !isEgressIsolated ? ['not isolated for egress'] : []),
    ...(isEgressIsolated && !isIngressIsolated ? ['not isolated for ingress'] : []),
    ...denyingPolicyTitles.map(title => `restricted by ${title}`),
    ...(incomingVerdicts.every(isNone) ? [`${negation} ingress allowed${formatInInstallation(reach)}`] : []),
    ...(outgoingVerdicts.every(isNone) ? [`${negation} egress allowed${formatInInstallation(reach)}`] : []),
    ...(allowsOwnPods ? [`among its own pods: ${formatAllowedPorts(ownPodsVerdict)}`] : []),
  ]
}

/** The verdicts about connections with all other ends. */
function verdictsWith(
  { matrix, verdicts }: Reach,
  { representative: firstEnd, ends, workload }: DiagramNode,
  direction: 'from' | 'to',
) {
  const numbers = direction === 'to' ? (matrix[firstEnd] ?? []) : matrix.map(row => row[firstEnd])
  const others = numbers.filter((_, i) => !ends.includes(i))
  const outside = workload?.outside[direction].map(({ verdict }) => verdict) ?? []
  return [...new Set([...others, ...outside])].flatMap(number => verdicts[number ?? -1] ?? [])
}

const isNone = (verdict: ReachVerdict): boolean =>
  verdict.allowed === 'none' || (verdict.allowed === 'depends' && listVerdictDependencies(verdict).length === 0)
