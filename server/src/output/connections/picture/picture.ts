import type { Reach, ReachVerdict } from '../../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { formatAllowedPorts, listVerdictDependencies } from '../words.ts'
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
export interface PictureEdge {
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
  const actors = buildDiagramNodes(reach)
  const lines = buildDiagramEdges(reach, actors)
  const sheet = createNodeRegistry(reach, limits.nodes)
  const edges: PictureEdge[] = []
  for (const { from, to, verdict } of lines) {
    if (edges.length >= limits.edges) break
    const [source, destination] = [sheet.nodeOf(from, 'from'), sheet.nodeOf(to, 'to')]
    if (source !== undefined && destination !== undefined) edges.push({ from: source, to: destination, verdict })
  }
  const scopedActors = actors.filter(({ inScope }) => inScope)
  const drawn = scopedActors.filter(actor => sheet.nodeOf(actor, 'to') !== undefined)
  const workloads = scopedActors.flatMap(actor => (drawn.includes(actor) ? [] : actor.ends))
  const missing: Missing = { edges: lines.length - edges.length, workloads: workloads.length + reach.leftOut }
  return { title: formatReachTitle(reach), nodes: sheet.nodes, edges, notes: reachNotes(reach, missing) }
}

/**
 * Creates a registry that assigns indexes to at most `most` nodes. A workload gets one node. Other ends get separate
 * source and destination nodes, because no path leads through them.
 */
function createNodeRegistry(reach: Reach, most: number) {
  const numbers = new Map<string, number>()
  const nodes: PictureNode[] = []
  return {
    nodes,
    nodeOf(group: NodeContent | DiagramNode, side: 'from' | 'to'): number | undefined {
      const key = group.type === 'workload' ? `${group.ends}` : `${side} ${group.title}`
      const known = numbers.get(key)
      if (known !== undefined || nodes.length >= most) return known
      const marks = 'inScope' in group && group.inScope ? listWorkloadMarks(reach, group) : []
      numbers.set(key, nodes.length)
      return nodes.push({ type: group.type, title: group.title, marks, end: group.ends[0] }) - 1
    },
  }
}

/**
 * Lists the annotations for a workload's box, for facts that edges cannot show: "no policy selects it", "no egress
 * allowed".
 */
export function listWorkloadMarks(reach: Reach, actor: DiagramNode): string[] {
  if (actor.workload?.hostNetwork) return ['hostNetwork: depends on the plugin']
  const [leaves, arrives] = [isNodeIsolated(actor, 'egress'), isNodeIsolated(actor, 'ingress')]
  const among = verdictWithinNode(reach, actor)
  const [arriving, leaving] = [verdictsWith(reach, actor, 'from'), verdictsWith(reach, actor, 'to')]
  const open = new Set([
    ...arriving.flatMap(({ ingress }) => ingress.dependsOn ?? []),
    ...leaving.flatMap(({ egress }) => egress.dependsOn ?? []),
  ])
  // Rules can deny traffic without isolating the pod.
  const sides = [
    ...(arrives ? [] : arriving.map(verdict => verdict.ingress)),
    ...(leaves ? [] : leaving.map(verdict => verdict.egress)),
  ]
  const denying = [...new Set(sides.flatMap(({ policies }) => policies))].map(i => reach.policies[i]?.title ?? '')
  const isSelected = sides.some(({ why }) => why === 'policies')
  const passes = among !== undefined && isConnectionDrawn(among)
  const no = passes ? 'no other' : 'no'
  return [
    ...Array.from(open, reason => `depends on ${reason}`),
    ...(leaves || arrives || open.size > 0 ? [] : [isSelected ? 'not isolated' : 'no policy selects it']),
    ...(arrives && !leaves ? ['not isolated for egress'] : []),
    ...(leaves && !arrives ? ['not isolated for ingress'] : []),
    ...denying.map(title => `restricted by ${title}`),
    ...(arriving.every(isNone) ? [`${no} ingress allowed`] : []),
    ...(leaving.every(isNone) ? [`${no} egress allowed`] : []),
    ...(passes ? [`among its own pods: ${formatAllowedPorts(among)}`] : []),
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
