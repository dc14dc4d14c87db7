import type { Connection } from '../../../api/request.ts'
import { FILLED_IN, type Truth } from '../../truth.ts'
import { protocolOf } from '../defaults.ts'
import type { PolicyPort } from '../model.ts'
import type { Endpoint } from './endpoint.ts'
import type { PortCause, PortResult } from './evaluatement.ts'

export type RequestedPort = Pick<Connection, 'protocol' | 'port'>

/** Whether a port of a rule matches the requested one: by number, by range, or by its name on the destination. */
export function evaluatePort(
  port: PolicyPort,
  asked: RequestedPort,
  destination: Endpoint,
  isTemplate = false,
): PortResult {
  const cause = causeOf(port, asked, destination)
  const matches = isTemplate && port.incomplete ? [FILLED_IN] : answerOf(port, cause, asked, destination)
  return { port, matches, at: portPlace(port, cause), cause }
}

/** A template may change the names of the destination's ports. Pods that no file shows have unknown names. */
function answerOf(wanted: PolicyPort, cause: PortCause, asked: RequestedPort, destination: Endpoint): Truth {
  const { port, endPort } = wanted
  if (destination.type === 'pod' && destination.targetPort !== undefined && port !== undefined) {
    if (protocolOf(wanted) !== asked.protocol) return false
    if (port === destination.targetPort) return true
    const what = `the targetPort of ${destination.title}`
    const range = endPort === undefined ? `${port}` : `${port}-${endPort}`
    return [{ on: what, holds: () => `${what} is ${range}`, isLikely: isMatch(cause) }]
  }
  const isNamed = typeof port === 'string' && destination.type === 'pod'
  if (isNamed && destination.incomplete) return [FILLED_IN]
  if (cause.type !== 'names-unknown' || !isNamed || !destination.unknown) return isMatch(cause)
  const { title } = destination
  return [{ on: `the ports of ${title}`, holds: () => `${title} has ${port} on ${asked.port}`, isLikely: true }]
}

/** Whether the port as written is the requested one. */
export const isMatch = ({ type }: PortCause): boolean => MATCHES.has(type)

const MATCHES: ReadonlySet<PortCause['type']> = new Set(['same', 'every', 'within', 'named'])

function causeOf(port: PolicyPort, asked: RequestedPort, destination: Endpoint): PortCause {
  const { port: wanted, endPort } = port
  if (typeof wanted === 'string') return namedCause(wanted, protocolOf(port), asked, destination)
  const cause = numberCause(wanted, endPort, asked.port)
  if (protocolOf(port) !== asked.protocol) return { type: 'protocol', numberFits: MATCHES.has(cause.type) }
  return cause
}

function numberCause(wanted: number | undefined, endPort: number | undefined, asked: number): PortCause {
  if (wanted === undefined) return { type: 'every' }
  if (endPort === undefined) return { type: wanted === asked ? 'same' : 'number' }
  if (wanted <= asked && asked <= endPort) return { type: 'within' }
  return { type: 'number', missedBy: asked < wanted ? asked - wanted : asked - endPort }
}

/** A name refers to the destination's container ports with that name and protocol. */
function namedCause(name: string, protocol: string, asked: RequestedPort, destination: Endpoint): PortCause {
  if (destination.type === 'address') return { type: 'name-of-address' }
  if (!destination.portsKnown) return { type: 'names-unknown' }
  const ofName = destination.ports.filter(port => port.name === name)
  const fitting = ofName.filter(port => port.protocol === protocol)
  const numbers = fitting.map(({ port }) => port)
  if (ofName.length === 0) return { type: 'no-such-name', known: portNames(destination.ports) }
  if (fitting.length === 0) return { type: 'other-protocol', protocols: ofName.map(port => port.protocol) }
  if (protocol !== asked.protocol) return { type: 'protocol', numberFits: numbers.includes(asked.port) }
  return { type: numbers.includes(asked.port) ? 'named' : 'other-number', numbers }
}

const portNames = (ports: readonly { name: string }[]): string[] => [
  ...new Set(ports.flatMap(({ name }) => (name === '' ? [] : [name]))),
]

/** The value to change: the protocol, the end of a range that is too low, or else the port. */
function portPlace({ path, port, protocol }: PolicyPort, cause: PortCause): PortResult['at'] {
  if (cause.type === 'protocol') return protocol === undefined ? path : [...path, 'protocol']
  if (cause.type === 'number' && (cause.missedBy ?? 0) > 0) return [...path, 'endPort']
  return port === undefined ? path : [...path, 'port']
}

/** Whether the name refers to no port of the destination. */
export const isUnresolved = ({ type }: PortCause): boolean => UNRESOLVED.has(type)

const UNRESOLVED: ReadonlySet<PortCause['type']> = new Set([
  'name-of-address',
  'names-unknown',
  'no-such-name',
  'other-protocol',
])
