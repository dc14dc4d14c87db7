/** Marks the connections of a list that other installations deny. */

import type { DenialElsewhere, Reach, ReachEnd, ReachVerdict, ReachWorkload } from '../../../api/reach.ts'
import { memoize } from '../../../base/memoize.ts'
import { joinPortRanges } from '../../shared/port-ranges.ts'
import { joinIpRanges } from '../analysis/address-groups.ts'
import { formatAddresses } from './address-words.ts'
import {
  type AddressPart,
  type Comparison,
  classifyEnds,
  compareLists,
  type Direction,
  type EndClass,
  findOtherVerdict,
  isOnePod,
  listAddressParts,
  listConnectedClasses,
  type NamedReach,
} from './compared-pairs.ts'
import { findDeniedPorts, hasAllPortsOf, type PortDifference } from './port-differences.ts'
import type { ProbedReach } from './probe.ts'

type NamedComparison = Comparison & { name: string }

interface Denial extends PortDifference {
  name: string
  addresses?: string | undefined
}

/** Returns the number of a copy of the verdict with these denials, or undefined if there are none. */
type MarkVerdict = (verdict: ReachVerdict, denials: readonly Denial[]) => number | undefined

/** The numbers of the marked verdicts of a class, by the first end of the other class. */
type Marks = Record<Direction, Map<number, number>>

/**
 * Gives each denied connection a copy of its verdict with `deniedElsewhere`, and splits the groups whose ends get
 * different marks. Undefined if no other installation denies a connection.
 */
export function markDeniedConnections(
  shown: ProbedReach,
  others: readonly NamedReach[],
): Pick<Reach, 'ends' | 'matrix' | 'verdicts'> | undefined {
  const comparisons = others.map(({ name, reach }) => ({ name, ...compareLists(shown, reach) }))
  const classes = classifyEnds(shown, comparisons)
  const verdicts = [...shown.verdicts]
  const markVerdict = createVerdictMarker(verdicts)
  const marksOf = memoize((_: EndClass): Marks => ({ from: new Map(), to: new Map() }))
  for (const { from, to, ends, verdict } of listConnectedClasses(shown, classes)) {
    const denials = comparisons.flatMap(comparison =>
      findDeniedPorts(verdict, findOtherVerdict(comparison, ends)).map(ports => ({ name: comparison.name, ...ports })),
    )
    const number = markVerdict(verdict, denials)
    if (number === undefined) continue
    marksOf(from).to.set(to[0], number)
    marksOf(to).from.set(from[0], number)
  }
  const outsideOf = memoize(([end]: EndClass) => markOutside(shown, end, comparisons, markVerdict))
  const classOfEnd = new Map(classes.flatMap(members => members.map(end => [end, members] as const)))
  const classOf = (end: number): EndClass => classOfEnd.get(end) ?? [end]
  const groupOf = createGroupNumbers(members => {
    const { from, to } = marksOf(members)
    return [shown.ends[members[0]]?.group, [...from], [...to], outsideOf(members)]
  })
  const ends = shown.ends.map((end, i): ReachEnd => {
    const outside = outsideOf(classOf(i))
    return { ...end, group: groupOf(classOf(i)), ...(outside && { outside }) }
  })
  if (verdicts.length === shown.verdicts.length) return undefined
  const matrix = shown.matrix.map((row, i) => {
    const marks = marksOf(classOf(i)).to
    if (marks.size === 0) return row
    return row.map((number, j) => (isOnePod(ends, i, j) ? number : (marks.get(classOf(j)[0]) ?? number)))
  })
  return { ends, matrix, verdicts }
}

/** Classes with the same description get the same number. */
function createGroupNumbers(describe: (members: EndClass) => unknown): (members: EndClass) => number {
  let count = 0
  const numberOf = memoize((_: string) => count++)
  return memoize(members => numberOf(JSON.stringify(describe(members))))
}

/** Appends the marked copies to `verdicts`, each only once. */
function createVerdictMarker(verdicts: ReachVerdict[]): MarkVerdict {
  const copiesOf = memoize((_: ReachVerdict) => new Map<string, number>())
  const keyOf = ({ key, addresses }: Denial) => `${key} ${addresses}`
  return (verdict, denials) => {
    if (denials.length === 0) return undefined
    const key = denials.map(denial => `${denial.name} ${keyOf(denial)}`).join('\n')
    const known = copiesOf(verdict).get(key)
    if (known !== undefined) return known
    const deniedElsewhere = [...Map.groupBy(denials, keyOf).values()].flatMap(alike =>
      toDenialElsewhere(verdict, alike),
    )
    copiesOf(verdict).set(key, verdicts.length)
    return verdicts.push({ ...verdict, deniedElsewhere }) - 1
  }
}

function toDenialElsewhere(verdict: ReachVerdict, denials: readonly Denial[]): DenialElsewhere[] {
  return denials.slice(0, 1).map(first => ({
    installations: denials.map(({ name }) => name),
    ...(!hasAllPortsOf(verdict, first) && { ports: joinPortRanges(first.ports) }),
    ...(first.addresses !== undefined && { addresses: first.addresses }),
    ...(first.isUncertain && { isUncertain: true }),
  }))
}

/** Returns a workload's addresses with marked verdicts. Undefined for other ends, and outside of the scope. */
function markOutside(
  { ends, inScope, verdicts }: Reach,
  index: number,
  comparisons: readonly NamedComparison[],
  markVerdict: MarkVerdict,
): ReachWorkload['outside'] | undefined {
  const end = ends[index]
  if (end?.type !== 'workload' || index >= inScope) return undefined
  const mark = (direction: Direction) => {
    const compared = comparisons.map(comparison => ({
      name: comparison.name,
      parts: Map.groupBy(listAddressParts(comparison, index, direction), ({ addresses }) => addresses),
    }))
    return end.outside[direction].map(addresses => {
      const denials = compared.flatMap(({ name, parts }) => listAddressDenials(name, parts.get(addresses) ?? []))
      const verdict = verdicts[addresses.verdict]
      return { ...addresses, verdict: (verdict && markVerdict(verdict, denials)) ?? addresses.verdict }
    })
  }
  return { from: mark('from'), to: mark('to') }
}

/** `parts` are the parts of one entry. A denial only names its addresses if they are not all of them. */
function listAddressDenials(name: string, parts: readonly AddressPart[]): Denial[] {
  const denied = parts.flatMap(({ verdict, otherVerdict, range }) =>
    findDeniedPorts(verdict, otherVerdict).map(ports => ({ ports, range })),
  )
  return [...Map.groupBy(denied, ({ ports }) => ports.key).values()].flatMap(alike => {
    const ranges = joinIpRanges(alike.flatMap(({ range }) => range ?? []))
    const addresses = alike.length < parts.length ? formatAddresses(ranges) : undefined
    return alike.slice(0, 1).map(({ ports }) => ({ name, addresses, ...ports }))
  })
}
