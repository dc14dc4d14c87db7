/** Looks up the connections of one installation's list in the list of another. */

import type { Reach, ReachAddresses, ReachVerdict } from '../../../api/reach.ts'
import { compareAscending } from '../../../base/compare.ts'
import { memoizeByObject, once } from '../../../base/memoize.ts'
import { parseIp } from '../../../kubernetes/ip.ts'
import type { IpRange } from '../../../kubernetes/ip-ranges.ts'
import { type Counterpart, findCounterparts } from './counterparts.ts'
import { listNamedEndsOf, type ProbedReach, type ProbedVerdicts, probeConnections } from './probe.ts'

export interface NamedReach {
  /** The name of the installation: "overlays/prod". */
  name: string
  reach: ProbedReach
  /** True if what else it allows is not listed. */
  onlyDenies?: boolean
}

export interface Comparison {
  list: ProbedReach
  otherList: Reach
  /** For each end of `list`. */
  counterparts: readonly Counterpart[]
  /** The verdicts of the other installation that its list lacks. */
  unlisted: ProbedVerdicts | undefined
}

export function compareLists(list: ProbedReach, otherList: ProbedReach): Comparison {
  const { counterparts, furtherPods } = findCounterparts(list, otherList)
  return { list, otherList, counterparts, unlisted: otherList.probe && probeConnections(otherList.probe, furtherPods) }
}

/** The indexes of ends that have the same verdicts in each of the compared lists. */
export type EndClass = readonly [number, ...number[]]

export function classifyEnds({ ends }: Reach, comparisons: readonly Comparison[]): EndClass[] {
  function groupIn({ otherList, counterparts, unlisted }: Comparison, i: number) {
    const end = counterparts[i]?.end
    return end === undefined ? '' : (otherList.ends[end]?.group ?? `class ${unlisted?.classOf(end)}`)
  }
  const classes = Map.groupBy(ends.keys(), i =>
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
  { otherList, counterparts, unlisted }: Comparison,
  [from, to]: ClassPair['ends'],
): ReachVerdict | undefined {
  const [source, destination] = [counterparts[from]?.end, counterparts[to]?.end]
  if (source === undefined || destination === undefined) return undefined
  return otherList.verdicts[otherList.matrix[source]?.[destination] ?? -1] ?? unlisted?.between(source, destination)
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
export function listAddressParts(comparison: Comparison, end: number, direction: Direction): AddressPart[] {
  const { list, otherList, counterparts, unlisted } = comparison
  const side = direction === 'to' ? 'egress' : 'ingress'
  const otherEnd = counterparts[end]?.end ?? -1
  const listed = findAddresses(list, end, direction)?.addresses ?? []
  const { addresses: otherAddresses = [], verdicts: otherVerdicts = [] } =
    findAddresses(otherList, otherEnd, direction) ?? unlisted?.outside(otherEnd, side) ?? {}
  const toPart = (addresses: ReachAddresses, range: IpRange | undefined, otherVerdict: ReachVerdict | undefined) => {
    const verdict = list.verdicts[addresses.verdict]
    return verdict ? { addresses, range, verdict, otherVerdict } : []
  }
  const byName = new Map(otherAddresses.map(({ title, verdict }) => [title, otherVerdicts[verdict]]))
  const getNamedEnds = once(() =>
    Map.groupBy(list.probe ? listNamedEndsOf(list.probe, end, side) : [], ({ title }) => title),
  )
  function probeName(name: string): ReachVerdict | undefined {
    const [named] = getNamedEnds().get(name) ?? []
    return named && unlisted?.withNamedEnd(otherEnd, side, named)
  }
  return [
    ...listed
      .filter(({ ranges }) => ranges.length === 0)
      .flatMap(named => toPart(named, undefined, byName.get(named.title) ?? probeName(named.title))),
    ...[...overlapRanges(sortRanges(listed), sortRanges(otherAddresses))].flatMap(({ addresses, range, counterpart }) =>
      toPart(addresses, range, otherVerdicts[counterpart?.verdict ?? -1]),
    ),
  ]
}

function findAddresses({ ends, verdicts }: Reach, index: number, direction: Direction) {
  const end = ends[index]
  return end?.type === 'workload' ? { addresses: end.outside[direction], verdicts } : undefined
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
