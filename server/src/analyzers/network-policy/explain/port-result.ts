import type { Connection } from '../../../api/request.ts'
import { formatHttp } from '../../../request/line/connection.ts'
import { anyHolds } from '../../contract/truth.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { matchHttpRules } from '../evaluate/http.ts'
import { reasonsAtPort } from '../evaluate/port-set.ts'
import { resolvePolicyPort } from '../evaluate/ports.ts'
import { protocolOfPort } from '../model/defaults.ts'
import type { PolicyPort } from '../model/model.ts'
import type { PortCause, PortResult } from './results.ts'

export type RequestedPort = Pick<Required<Connection>, 'protocol' | 'port'>

/** Matches a rule's port against the requested port, and determines how they differ. */
export function explainPortMatch(
  port: PolicyPort,
  asked: RequestedPort,
  destination: Endpoint,
  isTemplate = false,
): PortResult {
  const portCause = causeOf(port.isAnyProtocol ? { ...port, protocol: asked.protocol } : port, asked, destination)
  const { http } = destination
  const isFiltered = http && MATCHES.has(portCause.type) && matchHttpRules(port.http, http) === false
  const cause: PortCause = isFiltered ? { type: 'http', request: formatHttp(http) } : portCause
  const matches = anyHolds(reasonsAtPort(resolvePolicyPort(port, destination, isTemplate), asked))
  return { port, matches, at: portPlace(port, cause), cause }
}

const MATCHES: ReadonlySet<PortCause['type']> = new Set(['same', 'every', 'within', 'named'])

function causeOf(port: PolicyPort, asked: RequestedPort, destination: Endpoint): PortCause {
  const { port: wanted, endPort } = port
  if (typeof wanted === 'string') return namedCause(wanted, protocolOfPort(port), asked, destination)
  const cause = numberCause(wanted, endPort, asked.port)
  if (protocolOfPort(port) !== asked.protocol) return { type: 'protocol', numberFits: MATCHES.has(cause.type) }
  return cause
}

function numberCause(wanted: number | undefined, endPort: number | undefined, asked: number): PortCause {
  if (wanted === undefined) return { type: 'every' }
  if (endPort === undefined) return { type: wanted === asked ? 'same' : 'number' }
  if (wanted <= asked && asked <= endPort) return { type: 'within' }
  return { type: 'number', missedBy: asked < wanted ? asked - wanted : asked - endPort }
}

/**
 * Determines why a rule's named port, such as "http", does or does not match the requested port. The name refers to the
 * destination's container ports with that name and protocol.
 */
function namedCause(name: string, protocol: string, requestedPort: RequestedPort, destination: Endpoint): PortCause {
  if (destination.type === 'address') return { type: 'name-of-address' }
  if (!destination.portsKnown) return { type: 'names-unknown' }
  const portsWithName = destination.ports.filter(port => port.name === name)
  const portsWithNameAndProtocol = portsWithName.filter(port => port.protocol === protocol)
  const numbers = portsWithNameAndProtocol.map(({ port }) => port)
  if (portsWithName.length === 0) return { type: 'no-such-name', known: portNames(destination.ports) }
  if (portsWithNameAndProtocol.length === 0)
    return { type: 'other-protocol', protocols: portsWithName.map(port => port.protocol) }
  if (protocol !== requestedPort.protocol) return { type: 'protocol', numberFits: numbers.includes(requestedPort.port) }
  return { type: numbers.includes(requestedPort.port) ? 'named' : 'other-number', numbers }
}

const portNames = (ports: readonly { name: string }[]): string[] => [
  ...new Set(ports.flatMap(({ name }) => (name === '' ? [] : [name]))),
]

/** The value to change: the protocol, the end of a range that is too low, or else the port. */
function portPlace({ path, port, protocol }: PolicyPort, cause: PortCause): PortResult['at'] {
  if (cause.type === 'http') return [...path.slice(0, -2), 'rules', 'http']
  if (cause.type === 'protocol') return protocol === undefined ? path : [...path, 'protocol']
  if (cause.type === 'number' && (cause.missedBy ?? 0) > 0) return [...path, 'endPort']
  return port === undefined ? path : [...path, 'port']
}

/** Whether the name refers to no port of the destination. */
export const isUnresolvedPortName = ({ type }: PortCause): boolean => UNRESOLVED.has(type)

const UNRESOLVED: ReadonlySet<PortCause['type']> = new Set([
  'name-of-address',
  'names-unknown',
  'no-such-name',
  'other-protocol',
])
