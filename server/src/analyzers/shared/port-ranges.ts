import type { PortRange } from '../../api/explanation.ts'
import { formatShortList, unquoted } from './quoting.ts'

/** Joins adjacent ranges that different rules allow. */
export function joinPortRanges(ports: readonly PortRange[]): PortRange[] {
  const joined: PortRange[] = []
  for (const { protocol, first, last } of ports) {
    const before = joined.at(-1)
    if (before?.protocol === protocol && before.last + 1 === first) before.last = last
    else joined.push({ protocol, first, last })
  }
  return joined
}

/** "TCP 5432, UDP 53", "every UDP port", "every port" */
export function formatPortRanges(ports: readonly PortRange[]): string {
  const words = joinPortRanges(ports).map(formatRange)
  return words.filter(word => word.startsWith('every')).length === 3 ? 'every port' : formatShortList(words, unquoted)
}

function formatRange({ protocol, first, last }: PortRange): string {
  if (first === LOWEST && last === HIGHEST) return `every ${protocol} port`
  return `${protocol} ${first === last ? first : `${first}-${last}`}`
}

export const LOWEST = 1
export const HIGHEST = 65535

export const PROTOCOLS: readonly PortRange['protocol'][] = ['TCP', 'UDP', 'SCTP']

/** The ports that sorted ranges lack. */
export const invertPortRanges = (ports: readonly PortRange[]): PortRange[] =>
  PROTOCOLS.flatMap(protocol => {
    const protocolRanges = ports.filter(range => range.protocol === protocol)
    return [LOWEST, ...protocolRanges.map(({ last }) => last + 1)]
      .map((first, i) => ({ protocol, first, last: (protocolRanges[i]?.first ?? HIGHEST + 1) - 1 }))
      .filter(({ first, last }) => first <= last)
  })
