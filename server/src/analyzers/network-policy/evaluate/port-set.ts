import type { ReachPorts } from '../../../api/reach.ts'
import { HIGHEST, invertPortRanges, LOWEST, PROTOCOLS } from '../../shared/port-ranges.ts'

export type Protocol = ReachPorts['protocol']

/** Ports of one protocol, both ends included, and why they are in a set. */
export interface PortRange<Reason> {
  protocol: Protocol
  first: number
  last: number
  reasons: readonly Reason[]
}

/** Sorted and without overlaps. Adjacent ranges have different reasons, which are compared by identity. */
export type PortSet<Reason> = readonly PortRange<Reason>[]

export interface Port {
  protocol: string
  port: number
}

export const everyPort = <Reason = never>(...reasons: Reason[]): PortSet<Reason> =>
  PROTOCOLS.map(protocol => ({ protocol, first: LOWEST, last: HIGHEST, reasons }))

export const EVERY_PORT = everyPort()

/** Converts sorted ranges without overlaps, such as those of a diff entry. */
export const toPortSet = (ranges: readonly Omit<PortRange<never>, 'reasons'>[]): PortSet<never> =>
  ranges.map(range => ({ ...range, reasons: [] }))

export const includesPort = ({ protocol, first, last }: PortRange<unknown>, asked: Port): boolean =>
  protocol === asked.protocol && first <= asked.port && asked.port <= last

/** Returns the reasons of all ranges that contain the port. */
export const reasonsAtPort = <Reason>(ranges: readonly PortRange<Reason>[], port: Port): Reason[] =>
  ranges.flatMap(range => (includesPort(range, port) ? range.reasons : []))

/**
 * Merges overlapping port ranges with a sweep line, keeping the reasons in input order. For example, 80-90 (A) and
 * 85-95 (B) become 80-84 (A), 85-90 (A, B) and 91-95 (B).
 */
export function unionOfPorts<Reason>(ranges: readonly PortRange<Reason>[]): PortSet<Reason> {
  const set: PortRange<Reason>[] = []
  for (const protocol of PROTOCOLS) {
    const protocolRanges = ranges.filter(range => range.protocol === protocol)
    const bounds = protocolRanges.flatMap(({ first, last }, i) => [first, last + 1].map(at => ({ at, i })))
    bounds.sort((a, b) => a.at - b.at)
    const activeRangeIndexes = new Set<number>()
    bounds.forEach(({ at, i }, position) => {
      // A range's first bound activates it, and its second bound deactivates it.
      if (!activeRangeIndexes.delete(i)) activeRangeIndexes.add(i)
      const nextBound = bounds[position + 1]?.at ?? at
      if (nextBound === at || activeRangeIndexes.size === 0) return
      const reasons = new Set(
        [...activeRangeIndexes].sort((a, b) => a - b).flatMap(rangeIndex => protocolRanges[rangeIndex]?.reasons ?? []),
      )
      append(set, { protocol, first: at, last: nextBound - 1, reasons: [...reasons] })
    })
  }
  return set
}

/** The ports in both sets, with the reasons of both. */
export function intersectPorts<A, B>(a: PortSet<A>, b: PortSet<B>): PortSet<A | B> {
  const set: PortRange<A | B>[] = []
  for (let i = 0, j = 0, rangeA = a[0], rangeB = b[0]; rangeA && rangeB; rangeA = a[i], rangeB = b[j]) {
    const first = Math.max(rangeA.first, rangeB.first)
    const last = Math.min(rangeA.last, rangeB.last)
    const protocolOrder = PROTOCOLS.indexOf(rangeA.protocol) - PROTOCOLS.indexOf(rangeB.protocol)
    if (protocolOrder === 0 && first <= last)
      append(set, { protocol: rangeA.protocol, first, last, reasons: [...rangeA.reasons, ...rangeB.reasons] })
    // Both sets are sorted by protocol and port, so advance past the range that ends first.
    if ((protocolOrder || rangeA.last - rangeB.last) < 0) i++
    else j++
  }
  return set
}

/** The ports of `a` that are not in `b`, with the reasons of `a`. */
export const subtractPorts = <Reason>(a: PortSet<Reason>, b: PortSet<unknown>): PortSet<Reason> =>
  intersectPorts(a, complementOf(b))

const complementOf = (set: PortSet<unknown>): PortSet<never> =>
  invertPortRanges(set).map(({ protocol, first, last }) => ({ protocol, first, last, reasons: [] }))

/** Whether the set contains all ports of all protocols. */
export const hasEveryPort = (set: PortSet<unknown>): boolean => complementOf(set).length === 0

/** Joins adjacent ranges with the same reasons. */
function append<Reason>(set: PortRange<Reason>[], next: PortRange<Reason>): void {
  const last = set.at(-1)
  const joins =
    last?.protocol === next.protocol &&
    last.last + 1 === next.first &&
    last.reasons.length === next.reasons.length &&
    last.reasons.every((reason, i) => reason === next.reasons[i])
  if (joins) set[set.length - 1] = { ...last, last: next.last }
  else set.push(next)
}

/** `name` is set if only the name of a Service's targetPort is known. `port` is then the Service's, and no rule may get it. */
export type NeededPort = { protocol: Protocol; port: number; name?: string | undefined }
