import { HIGHEST, joinPortRanges, LOWEST, portRangesInWords } from '../../../analyzers/port-ranges.ts'
import type { PortRange } from '../../../api/explanation.ts'
import type { Reach, ReachAddresses, ReachEnd, ReachVerdict } from '../../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { type DiagramNode, verdictBetweenNodes, verdictWithinNode } from '../picture/actors.ts'
import { allowedPortsInWords, verdictReasonInWords } from '../words.ts'
import { ADDRESSES, type Heading } from './headings.ts'

export type CellEnd = ReachEnd | ReachAddresses

/** A connection that represents a cell, or the part of it that is about some addresses. */
export interface CellConnection {
  from: CellEnd
  to: CellEnd
  verdict: ReachVerdict
}

const OPEN_TO_CLOSED: readonly ReachVerdict['allowed'][] = ['all', 'some', 'depends', 'none']

/** Only a cell of addresses has several, and the most open one comes first. A cell without a verdict has none. */
export function findConnections(reach: Reach, source: Heading, destination: Heading): CellConnection[] {
  if (source === ADDRESSES) return destination === ADDRESSES ? [] : connectAddresses(reach, destination, 'from')
  if (destination === ADDRESSES) return connectAddresses(reach, source, 'to')
  if (!source.inScope && !destination.inScope) return []
  const isDiagonal = source === destination
  const verdict = isDiagonal ? verdictWithinNode(reach, source) : verdictBetweenNodes(reach, source, destination)
  const from = reach.ends[source.representative]
  const to = reach.ends[isDiagonal ? (source.ends[1] ?? source.representative) : destination.representative]
  return verdict && from && to ? [{ from, to, verdict }] : []
}

function connectAddresses(reach: Reach, { workload, inScope }: DiagramNode, direction: 'from' | 'to') {
  if (!workload || !inScope) return []
  const connections = workload.outside[direction].flatMap((addresses): CellConnection[] => {
    const verdict = reach.verdicts[addresses.verdict]
    const ends = direction === 'to' ? { from: workload, to: addresses } : { from: addresses, to: workload }
    return verdict ? [{ ...ends, verdict }] : []
  })
  const rank = ({ verdict }: CellConnection) => OPEN_TO_CLOSED.indexOf(verdict.allowed)
  return connections.sort((a, b) => rank(a) - rank(b))
}

/** A sentence for each connection: "shop/web → db/postgres: allowed on TCP 5432 (ingress rule 1 of db/from-shop)." */
export function describeConnections(reach: Reach, connections: readonly CellConnection[]): string {
  const sentences = connections
    .slice(0, DISPLAY_LIMITS.names)
    .map(({ from, to, verdict }) => `${from.title} → ${to.title}: ${describeVerdict(reach, verdict)}.`)
  const more = connections.length - sentences.length
  return [...sentences, ...(more > 0 ? [`Choose the workload to see ${more} more.`] : [])].join('\n')
}

function describeVerdict(reach: Reach, verdict: ReachVerdict): string {
  const [ports, reason] = [allowedPortsInWords(verdict), verdictReasonInWords(reach, verdict)]
  if (verdict.allowed === 'none') return reason.startsWith('denied') ? reason : `denied (${reason})`
  if (verdict.allowed !== 'depends') return `allowed on ${ports} (${reason})`
  return `${verdict.certain ? `allowed on ${ports}, and the rest ` : ''}depends on ${reason}`
}

/** The lines that fit into a cell. */
const LINES = 2

/** The ports that are certainly allowed, without "TCP": "5432", "UDP 53". If there are too many, the last line is "+3". */
export function abbreviatePorts(connections: readonly CellConnection[]): string[] {
  if (connections.some(({ verdict }) => verdict.allowed === 'all')) return ['all']
  const ranges = connections.flatMap(({ verdict: { allowed, ports, certain = [] } }) =>
    joinPortRanges(allowed === 'depends' ? certain : ports),
  )
  const lines = [...new Set(ranges.map(abbreviateRange))]
  return lines.length <= LINES ? lines : [...lines.slice(0, LINES - 1), `+${lines.length - LINES + 1}`]
}

function abbreviateRange(range: PortRange): string {
  const isEveryPort = range.first === LOWEST && range.last === HIGHEST
  return isEveryPort ? `all ${range.protocol}` : portRangesInWords([range]).replace(/^TCP /, '')
}
