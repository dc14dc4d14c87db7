import type { Reach, ReachVerdict } from '../../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { buildDiagramNodes, type DiagramNode, type NodeContent } from './actors.ts'
import { buildDiagramEdges } from './lines.ts'
import { reachNotes } from './notes.ts'
import { listWorkloadMarks } from './picture.ts'

/** A horizontal band of the diagram: a workload with the connections that rules allow to and from it. */
export interface Band {
  workload: NodeContent
  /** Facts that no arrow shows: "no policy selects it". */
  marks: string[]
  callers: BandPeer[]
  destinations: BandPeer[]
}

export interface BandPeer {
  peer: NodeContent
  verdict: ReachVerdict
}

/**
 * Builds a horizontal band of the diagram (callers → workload → destinations) for each workload that the user asked
 * about. The notes say how much was cut off by the display limit.
 */
export function buildBands(reach: Reach): { bands: Band[]; notes: string[] } {
  const { nodes: maxNodes } = DISPLAY_LIMITS.picture
  const nodes = buildDiagramNodes(reach)
  const nodesInScope = nodes.filter(({ inScope }) => inScope)
  const untruncatedBands = nodesInScope.slice(0, maxNodes).map(node => buildBand(reach, nodes, node))
  const omittedCounts = {
    edges: untruncatedBands.flatMap(band => [...band.callers.slice(maxNodes), ...band.destinations.slice(maxNodes)])
      .length,
    workloads: nodesInScope.slice(maxNodes).flatMap(({ ends }) => ends).length + reach.leftOut,
  }
  const bands = untruncatedBands.map(band => ({
    ...band,
    callers: band.callers.slice(0, maxNodes),
    destinations: band.destinations.slice(0, maxNodes),
  }))
  return { bands, notes: reachNotes(reach, omittedCounts) }
}

/**
 * Collects a workload's callers and destinations. All other nodes are marked as out of scope, so that no edge is left
 * for another workload to draw.
 */
function buildBand(reach: Reach, nodes: readonly DiagramNode[], workload: DiagramNode): Band {
  const edges = buildDiagramEdges(
    reach,
    nodes.map(node => (node === workload ? node : { ...node, inScope: false })),
  )
  return {
    workload,
    marks: listWorkloadMarks(reach, workload),
    callers: edges.flatMap(({ from, to, verdict }) => (to === workload ? { peer: from, verdict } : [])),
    destinations: edges.flatMap(({ from, to, verdict }) => (from === workload ? { peer: to, verdict } : [])),
  }
}
