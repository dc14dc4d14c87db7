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

/** Builds a band for each workload in the scope, and the notes about what is left out. */
export function buildBands(reach: Reach): { bands: Band[]; notes: string[] } {
  const { nodes: most } = DISPLAY_LIMITS.picture
  const nodes = buildDiagramNodes(reach)
  const scoped = nodes.filter(({ inScope }) => inScope)
  const complete = scoped.slice(0, most).map(node => buildBand(reach, nodes, node))
  const missing = {
    edges: complete.flatMap(band => [...band.callers.slice(most), ...band.destinations.slice(most)]).length,
    workloads: scoped.slice(most).flatMap(({ ends }) => ends).length + reach.leftOut,
  }
  const bands = complete.map(band => ({
    ...band,
    callers: band.callers.slice(0, most),
    destinations: band.destinations.slice(0, most),
  }))
  return { bands, notes: reachNotes(reach, missing) }
}

/** Treats the workload as the whole scope, so that its band is complete without the others. */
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
