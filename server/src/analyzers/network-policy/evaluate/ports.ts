import { allHold, dependsOnTemplate, FILLED_IN, type Truth } from '../../contract/truth.ts'
import { HIGHEST, LOWEST, PROTOCOLS } from '../../shared/port-ranges.ts'
import { protocolOfPort } from '../model/defaults.ts'
import type { NetworkPolicyRule, PolicyPort } from '../model/model.ts'
import type { Endpoint } from './endpoint.ts'
import { matchHttpRules } from './http.ts'
import { everyPort, includesPort, type PortRange, type Protocol } from './port-set.ts'

/** Port ranges that may overlap, each with the condition under which it applies. */
type ConditionalPorts = readonly PortRange<Truth>[]

/** The ports that a rule allows on a destination. An empty list means all of them, and a template may add to each list. */
export function portsOfRule(
  { ports, open }: NetworkPolicyRule,
  destination: Endpoint,
  isTemplate = false,
): ConditionalPorts {
  const mayGrow = isTemplate && open
  if (ports.length === 0) return everyPort<Truth>(mayGrow ? dependsOnTemplate(true) : true)
  const listed = ports.flatMap(port => resolvePolicyPort(port, destination, isTemplate))
  return mayGrow ? [...listed, ...everyPort([FILLED_IN])] : listed
}

/** Resolves one item of `ports` to port ranges. A name is looked up in the destination's container ports. */
export function resolvePolicyPort(item: PolicyPort, destination: Endpoint, isTemplate = false): ConditionalPorts {
  const passesProxy = matchHttpRules(item.http, destination.http)
  if (passesProxy === false) return []
  if (passesProxy !== true)
    return resolvePolicyPort({ ...item, http: undefined }, destination, isTemplate).map(range => ({
      ...range,
      reasons: [allHold([...range.reasons, passesProxy])],
    }))
  if (item.isAnyProtocol)
    return PROTOCOLS.flatMap(protocol =>
      resolvePolicyPort({ ...item, protocol, isAnyProtocol: false }, destination, isTemplate),
    )
  const protocol = PROTOCOLS.find(validProtocol => validProtocol === protocolOfPort(item))
  const literalPortsIf = (when: Truth) => (protocol ? writtenPorts(item, protocol, destination, when) : [])
  if (isTemplate && item.incomplete) return [...literalPortsIf(dependsOnTemplate(true)), ...everyPort([FILLED_IN])]
  const unknownPortMatch = matchUnknownPort(item, destination)
  if (!protocol || !unknownPortMatch) return literalPortsIf(true)
  // The destination's real port is unknown, so the item may match any requested port.
  const literalPorts =
    unknownPortMatch === true
      ? []
      : literalPortsIf(unknownPortMatch.map(condition => ({ ...condition, isAsWritten: true })))
  return [...literalPorts, { protocol, first: LOWEST, last: HIGHEST, reasons: [unknownPortMatch] }]
}

/** Resolves a port item literally, ignoring templates and unknown ports. Each range gets the condition `when`. */
function writtenPorts(
  { port, endPort }: PolicyPort,
  protocol: Protocol,
  destination: Endpoint,
  when: Truth,
): ConditionalPorts {
  const range = (first: number, last: number) =>
    first <= last && first <= HIGHEST && last >= LOWEST
      ? [{ protocol, first: Math.max(first, LOWEST), last: Math.min(last, HIGHEST), reasons: [when] }]
      : []
  if (port === undefined) return range(LOWEST, HIGHEST)
  if (typeof port === 'number') return range(port, endPort ?? port)
  if (destination.type === 'address' || !destination.portsKnown) return []
  return destination.ports.flatMap(containerPort =>
    containerPort.name === port && containerPort.protocol === protocol
      ? range(containerPort.port, containerPort.port)
      : [],
  )
}

/**
 * Returns the condition under which the item matches the requested port if the destination's targetPort or port names
 * are unknown. Returns false if they are known.
 */
function matchUnknownPort({ port, endPort }: PolicyPort, destination: Endpoint): Truth {
  if (port === undefined || destination.type === 'address') return false
  const { title, targetPort } = destination
  if (targetPort !== undefined) {
    const on = `the targetPort of ${title}`
    return port === targetPort || [{ on, holds: () => `${on} is ${port}${endPort === undefined ? '' : `-${endPort}`}` }]
  }
  if (typeof port === 'number') return false
  if (destination.incomplete) return [FILLED_IN]
  const arePortNamesUnknown = destination.unknown && !destination.portsKnown
  return arePortNamesUnknown && [{ on: `the ports of ${title}`, holds: () => `the port is named ${port} on ${title}` }]
}

/** An address has no named ports. */
const ANY_ADDRESS: Endpoint = { type: 'address', title: '', ip: undefined }

/** Checks whether a rule as written covers a port, ignoring its peers. Named ports only match if `to` is given. */
export const opensPort = (
  rule: NetworkPolicyRule,
  protocol: string,
  port: number,
  to: Endpoint = ANY_ADDRESS,
): boolean => portsOfRule(rule, to).some(range => includesPort(range, { protocol, port }))
