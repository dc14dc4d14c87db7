/** Finds the ends of one installation's list in the list of another. */

import type { Reach, ReachEnd, ReachWorkload } from '../../../api/reach.ts'
import { groupBy } from '../../../base/group-by.ts'

export interface Counterpart {
  /** The end of the other list that has the verdicts for these pods. Undefined if that installation lacks the workload. */
  end: number | undefined
  /** Whether the other list has these pods themselves, and not only an end that includes them. */
  isListed: boolean
  /** Equal for the same pods, also if they come from different lists. */
  key: string
}

/** Returns the counterpart in `otherList` of each end of `list`. */
export function findCounterparts(list: Reach, otherList: Reach): Counterpart[] {
  const workloads = matchWorkloads(list.ends, otherList.ends)
  const bySource = groupBy(list.ends.filter(isWorkload), sourceOf)
  const byTitle = new Map(otherList.ends.map(({ title }, i) => [title, i]))
  return list.ends.map((end, i) => {
    const index = workloads.get(i) ?? byTitle.get(end.title)
    if (index !== undefined) return { end: index, isListed: true, key: `end ${index}` }
    if (end.type === 'others') return { end: otherList.ends.length - 1, isListed: false, key: end.title }
    const hasSiblings = (bySource.get(sourceOf(end))?.length ?? 0) > 1
    return { end: undefined, isListed: false, key: `${sourceOf(end)} ${hasSiblings ? end.title : ''}` }
  })
}

const isWorkload = (end: ReachEnd): end is ReachWorkload => end.type === 'workload'

const sourceOf = ({ uri, range: { start } }: ReachWorkload): string => `${uri} ${start.line} ${start.character}`

const nameOf = ({ name, podLabels }: ReachWorkload): string => JSON.stringify([name, podLabels])

/**
 * What identifies a workload, the strongest first. An overlay can move or rename it, and one template or base can create
 * several workloads.
 */
const WORKLOAD_KEYS: readonly ((end: ReachWorkload) => string)[] = [
  end => `${end.namespace} ${end.kind} ${nameOf(end)}`,
  end => `${sourceOf(end)} ${nameOf(end)}`,
  end => `${sourceOf(end)} ${end.namespace} ${JSON.stringify(end.podLabels)}`,
  end => `${sourceOf(end)} ${JSON.stringify(end.podLabels)}`,
  end => `${end.namespace} ${nameOf(end)}`,
]

/** Pairs the indexes of workloads. A key only pairs them if both lists have equally many with it, which are then in order. */
function matchWorkloads(ends: readonly ReachEnd[], otherEnds: readonly ReachEnd[]): Map<number, number> {
  const matches = new Map<number, number>()
  for (const keyOf of WORKLOAD_KEYS) {
    const groupRemaining = (allEnds: readonly ReachEnd[], matched: ReadonlySet<number>) =>
      groupBy(
        allEnds.flatMap((end, index) => (isWorkload(end) && !matched.has(index) ? { end, index } : [])),
        ({ end }) => keyOf(end),
      )
    const candidatesByKey = groupRemaining(otherEnds, new Set(matches.values()))
    for (const [key, group] of groupRemaining(ends, new Set(matches.keys()))) {
      const candidates = candidatesByKey.get(key) ?? []
      for (const [i, { index }] of group.entries())
        if (candidates[i] && candidates.length === group.length) matches.set(index, candidates[i].index)
    }
  }
  return matches
}
