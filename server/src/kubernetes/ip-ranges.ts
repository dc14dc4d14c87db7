import { compareAscending } from '../base/compare.ts'
import type { Cidr } from './cidr.ts'
import { formatIp } from './ip.ts'

/** Consecutive addresses, including both ends. */
export interface IpRange {
  family: 4 | 6
  first: bigint
  last: bigint
}

/** The addresses of a network without its exceptions, in order; adjacent ranges are joined. */
export function rangesOfCidr({ family, first, last }: Cidr, except: readonly Cidr[] = []): IpRange[] {
  const exceptions = except
    .filter(exception => exception.family === family && exception.last >= first && exception.first <= last)
    .sort((a, b) => compareAscending(a.first, b.first))
  const ranges: IpRange[] = []
  let next = first
  for (const exception of exceptions) {
    if (exception.first > next) ranges.push({ family, first: next, last: exception.first - 1n })
    if (exception.last >= next) next = exception.last + 1n
  }
  if (next <= last) ranges.push({ family, first: next, last })
  return ranges
}

export const countAddresses = (ranges: readonly IpRange[]): bigint =>
  ranges.reduce((size, { first, last }) => size + last - first + 1n, 0n)

/** "172.17.0.0-172.17.0.255", or one address. */
export const formatIpRange = ({ family, first, last }: IpRange): string => {
  const start = formatIp({ family, value: first })
  return first === last ? start : `${start}-${formatIp({ family, value: last })}`
}
