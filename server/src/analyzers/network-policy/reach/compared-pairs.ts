/** Looks up the connections of one installation's list in the list of another. */

import type { Reach, ReachAddresses, ReachVerdict } from '../../../api/reach.ts'
import { compareAscending } from '../../../base/compare.ts'
import { groupBy } from '../../../base/group-by.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import { parseIp } from '../../../kubernetes/ip.ts'
import type { IpRange } from '../../../kubernetes/ip-ranges.ts'
import { type Counterpart, findCounterparts } from './counterparts.ts'

export interface NamedReach {
  /** The name of the installation: "overlays/prod". */
  name: string
  reach: Reach
}

export interface Comparison {
  list: Reach
  otherList: Reach
  /** For each end of `list`. */
  counterparts: readonly Counterpart[]
}

export const compareLists = (list: Reach, otherList: Reach): Comparison => ({
  list,
  otherList,
  counterparts: findCounterparts(list, otherList),
})

/** The indexes of ends that have the same verdicts in each of the compared lists. */
export type EndClass = readonly [number, ...number[]]

export function classifyEnds({ ends }: Reach, comparisons: readonly Comparison[]): EndClass[] {
  const groupIn = ({ otherList, counterparts }: Comparison, i: number) =>
    otherList.ends[counterparts[i]?.end ?? -1]?.group
  const classes = groupBy(ends.keys(), i =>
    [ends[i]?.group, ...comparisons.map(comparison => groupIn(comparison, i))].join(),
  )
  return Array.from(classes.values(), ([first = 0, ...rest]) => [first, ...rest])
}

export interface ClassPair {
  from: EndClass
  to: EndClass
  /** The indexes of two ends that represent the pair. */
  ends: readonly [number, number]
  verdict: ReachVerdict
}

/** Lists the pairs of classes that have an end in the scope, and that are not denied. */
export function* listConnectedClasses(
  { ends, inScope, matrix, verdicts }: Reach,
  classes: readonly EndClass[],
): Generator<ClassPair> {
  const classesInScope = classes.filter(([first]) => first < inScope)
  for (const from of classes) {
    for (const to of from[0] < inScope ? classes : classesInScope) {
      const [source] = from
      const destination = from === to ? (to[1] ?? source) : to[0]
      const verdict = verdicts[matrix[source]?.[destination] ?? -1]
      if (verdict && verdict.allowed !== 'none' && !isOnePod(ends, source, destination))
        yield { from, to, ends: [source, destination], verdict }
    }
  }
}

/** A bare Pod always reaches itself, so that is not a connection to compare. */
export function isOnePod(ends: Reach['ends'], from: number, to: number): boolean {
  const end = ends[from]
  return from === to && end?.type === 'workload' && end.kind === 'Pod'
}

/** The verdict of the other installation. Undefined if it lacks an end. */
export function findOtherVerdict(
  { otherList, counterparts }: Comparison,
  [from, to]: ClassPair['ends'],
): ReachVerdict | undefined {
  return otherList.verdicts[otherList.matrix[counterparts[from]?.end ?? -1]?.[counterparts[to]?.end ?? -1] ?? -1]
}

export const DIRECTIONS = ['from', 'to'] as const

export type Direction = (typeof DIRECTIONS)[number]

/** Addresses that have one verdict in each of two lists. */
export interface AddressPart {
  /** The entry of the own list that the addresses are part of. */
  addresses: ReachAddresses
  /** Undefined for addresses that only have a name. */
  range: IpRange | undefined
  verdict: ReachVerdict
  /** Undefined if the other installation lacks the workload. */
  otherVerdict: ReachVerdict | undefined
}

/** Splits the addresses of a workload wherever either list does. */
export function listAddressParts(
  { list, otherList, counterparts }: Comparison,
  end: number,
  direction: Direction,
): AddressPart[] {
  const ownAddresses = listAddresses(list, end, direction)
  const otherAddresses = listAddresses(otherList, counterparts[end]?.end ?? -1, direction)
  const toPart = (addresses: ReachAddresses, range: IpRange | undefined, counterpart: ReachAddresses | undefined) => {
    const verdict = list.verdicts[addresses.verdict]
    return verdict ? { addresses, range, verdict, otherVerdict: otherList.verdicts[counterpart?.verdict ?? -1] } : []
  }
  const byTitle = new Map(otherAddresses.map(addresses => [addresses.title, addresses]))
  return [
    ...ownAddresses
      .filter(({ ranges }) => ranges.length === 0)
      .flatMap(named => toPart(named, undefined, byTitle.get(named.title) ?? otherAddresses.at(-1))),
    ...Array.from(
      overlapRanges(sortRanges(ownAddresses), sortRanges(otherAddresses)),
      ({ addresses, range, counterpart }) => toPart(addresses, range, counterpart),
    ).flat(),
  ]
}

function listAddresses({ ends }: Reach, index: number, direction: Direction): readonly ReachAddresses[] {
  const end = ends[index]
  return end?.type === 'workload' ? end.outside[direction] : []
}

interface ListedRange extends IpRange {
  addresses: ReachAddresses
}

const sortRanges = memoizeByObject((list: readonly ReachAddresses[]): ListedRange[] =>
  list
    .flatMap(addresses =>
      addresses.ranges.flatMap(text => {
        const [first, last = first] = text.split('-').map(bound => parseIp(bound))
        return first && last ? { family: first.family, first: first.value, last: last.value, addresses } : []
      }),
    )
    .sort((a, b) => a.family - b.family || compareAscending(a.first, b.first)),
)

/** Walks along two partitions of all addresses. If `otherRanges` is empty, the ranges of `ranges` have no counterpart. */
function* overlapRanges(ranges: readonly ListedRange[], otherRanges: readonly ListedRange[]) {
  let next = 0
  for (const { family, first: start, last: end, addresses } of ranges) {
    for (let first = start; first <= end;) {
      const counterpart = otherRanges[next]
      const last = counterpart && counterpart.last < end ? counterpart.last : end
      yield { addresses, range: { family, first, last }, counterpart: counterpart?.addresses }
      if (counterpart?.last === last) next++
      first = last + 1n
    }
  }
}
