import { formatIp } from '../../../kubernetes/ip.ts'
import { formatIpRange, type IpRange } from '../../../kubernetes/ip-ranges.ts'
import { formatShortList, unquoted } from '../../shared/quoting.ts'

/** "any address", "10.0.0.0/8", "any IPv4 address but 10.0.0.0/8", "10.0.0.1, 10.0.0.3 and 7 more". */
export function formatAddresses(ranges: readonly IpRange[]): string {
  const [v4, v6] = [4, 6].map(family => coverOf(ranges.filter(range => range.family === family)))
  if (v4?.every && v6?.every) return withGaps('any address', [...v4.gaps, ...v6.gaps])
  return [v4, v6].flatMap(cover => (cover ? [formatCover(cover)] : [])).join(', ')
}

/** Whether `formatAddresses` names a range with exceptions. */
export function hasAddressExceptions(ranges: readonly IpRange[]): boolean {
  const covers = [4, 6].map(family => coverOf(ranges.filter(range => range.family === family)))
  const isEveryAddress = covers.every(cover => cover?.every)
  return covers.some(cover => cover && cover.gaps.length > 0 && (isEveryAddress || isShorterByGaps(cover)))
}

interface Cover {
  ranges: readonly IpRange[]
  /** The smallest network that contains all of them. */
  network: IpRange
  /** The network is the whole address family. */
  every: boolean
  /** The parts of the network that are not included. */
  gaps: IpRange[]
}

function coverOf(ranges: readonly IpRange[]): Cover | undefined {
  const first = ranges[0]
  const last = ranges.at(-1)
  if (!first || !last) return undefined
  const bits = BigInt((first.first ^ last.last) === 0n ? 0 : (first.first ^ last.last).toString(2).length)
  const start = (first.first >> bits) << bits
  const network = { family: first.family, first: start, last: start + (1n << bits) - 1n }
  const gaps = gapsIn(network, ranges)
  return { ranges, network, every: bits === (first.family === 4 ? 32n : 128n), gaps }
}

function gapsIn({ family, first, last }: IpRange, ranges: readonly IpRange[]): IpRange[] {
  const starts = [first, ...ranges.map(range => range.last + 1n)]
  const ends = [...ranges.map(range => range.first - 1n), last]
  return starts.flatMap((start, i) => {
    const end = ends[i] ?? last
    return start <= end ? [{ family, first: start, last: end }] : []
  })
}

const isShorterByGaps = ({ ranges, gaps }: Cover): boolean => costOf(ranges) > costOf(gaps)

/** Formats the ranges as a list, or as "network but exceptions" if that is shorter. */
function formatCover(cover: Cover): string {
  const { ranges, network, every, gaps } = cover
  if (!isShorterByGaps(cover)) return formatShortList(ranges.map(formatRange), unquoted)
  return withGaps(every ? `any IPv${network.family} address` : formatRange(network), gaps)
}

const costOf = (ranges: readonly IpRange[]): number =>
  ranges.reduce((cost, range) => cost + (prefixOf(range) === undefined ? 2 : 1), 0)

const withGaps = (whole: string, gaps: readonly IpRange[]): string =>
  gaps.length === 0 ? whole : `${whole} but ${formatShortList(gaps.map(formatRange), unquoted)}`

/** In CIDR notation if the range is a network. */
function formatRange(range: IpRange): string {
  const prefix = prefixOf(range)
  const isOne = range.first === range.last
  return prefix === undefined || isOne
    ? formatIpRange(range)
    : `${formatIp({ family: range.family, value: range.first })}/${prefix}`
}

/** undefined if the range is not a network. */
function prefixOf({ family, first, last }: IpRange): number | undefined {
  const size = last - first + 1n
  const isNetwork = (size & (size - 1n)) === 0n && (first & (size - 1n)) === 0n
  return isNetwork ? (family === 4 ? 33 : 129) - size.toString(2).length : undefined
}
