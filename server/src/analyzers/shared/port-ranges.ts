import type { DiffPort } from '../../api/diff.ts'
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

export const selectPortRanges = (ports: readonly DiffPort[]): PortRange[] => ports.filter(port => 'first' in port)

export const isOnlyPort = (ports: DiffPort, port: number | string | undefined): boolean =>
  'name' in ports ? ports.name === port : ports.first === port && ports.last === port

export const listExcludedPorts = (ports: readonly DiffPort[]): DiffPort[] =>
  ports.flatMap(port => ('first' in port && port.except?.map(name => ({ protocol: port.protocol, name }))) || [])

/** "TCP 5432, UDP 53", "every UDP port", "every port", "TCP http", "every TCP port but TCP http" */
export function formatPortRanges(ports: readonly DiffPort[]): string {
  const words = [...joinPortRanges(selectPortRanges(ports)).map(formatRange), ...formatNames(ports)]
  const isEveryPort = words.filter(word => word.startsWith('every')).length === 3
  const excluded = listExcludedPorts(ports)
  const text = isEveryPort ? 'every port' : formatShortList(words, unquoted)
  return excluded.length > 0 ? `${text} but ${formatPortRanges(excluded)}` : text
}

/** A name that is listed for each protocol is still one port: "port http". */
function formatNames(ports: readonly DiffPort[]): string[] {
  const named = ports.filter(port => 'name' in port)
  return [...Map.groupBy(named, ({ name }) => name)].flatMap(([name, uses]) =>
    uses.length === PROTOCOLS.length ? `port ${name}` : uses.map(({ protocol }) => `${protocol} ${name}`),
  )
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
