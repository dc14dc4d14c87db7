import { HIGHEST, LOWEST, PROTOCOLS } from '../../port-ranges.ts'
import { dependsOnTemplate, FILLED_IN, type Truth } from '../../truth.ts'
import { protocolOfPort } from '../defaults.ts'
import type { NetworkPolicyRule, PolicyPort } from '../model.ts'
import type { Endpoint } from './endpoint.ts'
import { everyPort, includesPort, type PortRange, type Protocol } from './port-set.ts'

/** Ranges that may overlap, each with when it is meant. */
type MeantPorts = readonly PortRange<Truth>[]

/** The ports that a rule allows on a destination. An empty list means all of them, and a template may add to each list. */
export function portsOfRule({ ports, open }: NetworkPolicyRule, destination: Endpoint, isTemplate = false): MeantPorts {
  const mayGrow = isTemplate && open
  if (ports.length === 0) return everyPort<Truth>(mayGrow ? dependsOnTemplate(true) : true)
  const listed = ports.flatMap(port => resolvePolicyPort(port, destination, isTemplate))
  return mayGrow ? [...listed, ...everyPort([FILLED_IN])] : listed
}

/** The ports that one item of `ports` means: by number, by range, or by its name on the destination. */
export function resolvePolicyPort(item: PolicyPort, destination: Endpoint, isTemplate = false): MeantPorts {
  if (item.isAnyProtocol)
    return PROTOCOLS.flatMap(protocol =>
      resolvePolicyPort({ ...item, protocol, isAnyProtocol: false }, destination, isTemplate),
    )
  const protocol = PROTOCOLS.find(known => known === protocolOfPort(item))
  const written = (when: Truth) => (protocol ? writtenPorts(item, protocol, destination, when) : [])
  if (isTemplate && item.incomplete) return [...written(dependsOnTemplate(true)), ...everyPort([FILLED_IN])]
  const doubt = doubtAbout(item, destination)
  if (!protocol || !doubt) return written(true)
  const asWritten = doubt === true ? [] : written(doubt.map(condition => ({ ...condition, isAsWritten: true })))
  return [...asWritten, { protocol, first: LOWEST, last: HIGHEST, reasons: [doubt] }]
}

function writtenPorts(
  { port, endPort }: PolicyPort,
  protocol: Protocol,
  destination: Endpoint,
  when: Truth,
): MeantPorts {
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

/** When the item means any requested number, because the ports of the pods are unknown; false if they are known. */
function doubtAbout({ port, endPort }: PolicyPort, pods: Endpoint): Truth {
  if (port === undefined || pods.type === 'address') return false
  const { title, targetPort } = pods
  if (targetPort !== undefined) {
    const on = `the targetPort of ${title}`
    return port === targetPort || [{ on, holds: () => `${on} is ${port}${endPort === undefined ? '' : `-${endPort}`}` }]
  }
  if (typeof port === 'number') return false
  if (pods.incomplete) return [FILLED_IN]
  const isUnknown = pods.unknown && !pods.portsKnown
  return isUnknown && [{ on: `the ports of ${title}`, holds: () => `the port is named ${port} on ${title}` }]
}

/** An address has no named ports. */
const ANY_ADDRESS: Endpoint = { type: 'address', title: '', ip: undefined }

/** Whether a rule as written allows a port, whatever its peers are. Names count only with a destination. */
export const opensPort = (
  rule: NetworkPolicyRule,
  protocol: string,
  port: number,
  to: Endpoint = ANY_ADDRESS,
): boolean => portsOfRule(rule, to).some(range => includesPort(range, { protocol, port }))
