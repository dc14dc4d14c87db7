/** The rows and columns of the matrix that an editor shows in place of a picture. */
import type { Reach } from '../../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { buildDiagramNodes, type DiagramNode, verdictBetweenNodes } from '../picture/actors.ts'
import { buildReachPicture } from '../picture/picture.ts'
import { allowedPortsInWords } from '../words.ts'

/** All addresses share a row and a column, because the policies of each workload split them differently. */
export const ADDRESSES = 'addresses'

export type Heading = DiagramNode | typeof ADDRESSES

export interface Headings {
  sources: Heading[]
  destinations: Heading[]
  /** The number of workloads and other pods that have no room. */
  leftOut: number
}

/** One workload always has a picture, because all of its lines meet at one box. */
export function needsMatrix(reach: Reach): boolean {
  if (reach.inScope <= 1) return false
  if (reach.inScope > DISPLAY_LIMITS.picturedWorkloads) return true
  return (
    buildReachPicture(reach).nodes.filter(({ type }) => type === 'workload').length > DISPLAY_LIMITS.picturedWorkloads
  )
}

/**
 * The workloads in the scope come first. An end outside of it only gets a row or a column if its ports differ from those
 * of "pods of other namespaces", which come next to last.
 */
export function chooseHeadings(reach: Reach): Headings {
  const actors = buildDiagramNodes(reach)
  const otherPods = actors.at(-1)
  if (!otherPods) return { sources: [], destinations: [], leftOut: 0 }
  const inScope = actors.filter(actor => actor.inScope)
  const shown = inScope.slice(0, DISPLAY_LIMITS.matrixHeadings)
  const outside = actors.filter(actor => !actor.inScope && actor !== otherPods)
  const portsBetween = (from: DiagramNode, to: DiagramNode) => {
    const verdict = verdictBetweenNodes(reach, from, to)
    return verdict && allowedPortsInWords(verdict)
  }
  const callers = outside.filter(from => shown.some(to => portsBetween(from, to) !== portsBetween(otherPods, to)))
  const called = outside.filter(to => shown.some(from => portsBetween(from, to) !== portsBetween(from, otherPods)))
  const [sources, destinations] = [
    [...inScope, ...callers],
    [...inScope, ...called],
  ]
  const cutOff = new Set([sources, destinations].flatMap(side => side.slice(DISPLAY_LIMITS.matrixHeadings)))
  const complete = (side: DiagramNode[]): Heading[] => [
    ...side.slice(0, DISPLAY_LIMITS.matrixHeadings),
    otherPods,
    ADDRESSES,
  ]
  return {
    sources: complete(sources),
    destinations: complete(destinations),
    leftOut: countLeftOut(reach, [...cutOff]),
  }
}

/** The workloads that the list of connections already omits are among the ends outside of its scope. */
function countLeftOut(reach: Reach, cutOff: readonly DiagramNode[]): number {
  const ends = cutOff.flatMap(actor => actor.ends)
  const inScope = ends.filter(end => end < reach.inScope).length
  return inScope + Math.max(reach.leftOut, ends.length - inScope)
}
