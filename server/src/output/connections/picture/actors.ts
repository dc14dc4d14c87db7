import { formatShortList, unquoted } from '../../../analyzers/shared/quoting.ts'
import type { Reach, ReachVerdict, ReachWorkload } from '../../../api/reach.ts'

/** What a node of the picture represents. */
export interface NodeContent {
  type: 'workload' | 'pods' | 'addresses' | 'anyone'
  title: string
  /** Indexes into `Reach.ends`; empty for addresses and summary nodes such as "any pod". */
  ends: number[]
}

/** Ends that policies treat alike, and what is known about them. */
export interface DiagramNode extends NodeContent {
  /** One of the ends; all have the same results. */
  representative: number
  /** undefined: pods of other namespaces. */
  workload: ReachWorkload | undefined
  inScope: boolean
}

export function buildDiagramNodes(reach: Reach): DiagramNode[] {
  const groups = Map.groupBy(reach.ends.keys(), i => reach.ends[i]?.group)
  return Array.from(groups.values(), ends => buildNodeForEnds(reach, ends))
}

/**
 * Builds one diagram node for endpoints that all policies treat alike. `reach.ends` starts with the endpoints that the
 * user asked about, and `reach.inScope` is their count.
 */
function buildNodeForEnds(reach: Reach, endIndexes: number[]): DiagramNode {
  const [firstIndex = 0] = endIndexes
  const end = reach.ends[firstIndex]
  const titles = endIndexes.map(i => reach.ends[i]?.title ?? '')
  return {
    type: end?.type === 'workload' ? 'workload' : 'pods',
    title: formatShortList(titles, unquoted),
    ends: endIndexes,
    representative: firstIndex,
    workload: end?.type === 'workload' ? end : undefined,
    inScope: firstIndex < reach.inScope,
  }
}

export const isNodeIsolated = ({ workload }: DiagramNode, side: 'egress' | 'ingress'): boolean =>
  workload?.isolated.includes(side) ?? false

export function verdictBetweenNodes(
  { matrix, verdicts }: Reach,
  from: DiagramNode,
  to: DiagramNode,
): ReachVerdict | undefined {
  const number = matrix[from.representative]?.[to.representative]
  return number === undefined ? undefined : verdicts[number]
}

/** Returns the verdict between two pods of the same node; undefined for a single bare Pod. */
export function verdictWithinNode(
  { matrix, verdicts }: Reach,
  { ends, workload, representative: firstEnd }: DiagramNode,
): ReachVerdict | undefined {
  const secondEnd = ends[1] ?? (workload?.kind === 'Pod' ? undefined : firstEnd)
  const number = secondEnd === undefined ? undefined : matrix[firstEnd]?.[secondEnd]
  return number === undefined ? undefined : verdicts[number]
}

/** Checks whether a connection gets an edge, which requires a rule that allows it, at least as written. */
export const isConnectionDrawn = ({ ports }: ReachVerdict): boolean => ports.some(({ rules }) => rules.length > 0)
