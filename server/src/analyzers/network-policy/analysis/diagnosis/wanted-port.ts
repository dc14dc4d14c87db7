/**
 * Finds a mistaken port in a rule: the port matches nothing, and its author probably meant the port of a given
 * connection.
 */
import { readPodSettings } from '../../../../cluster/read-settings.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { editDistance, findNearestWord } from '../../../../kubernetes/nearest.ts'
import { listScalarTexts } from '../../../../yaml/walk.ts'
import type { PodEndpoint } from '../../evaluate/endpoint.ts'
import type { Port } from '../../evaluate/port-set.ts'
import { opensPort } from '../../evaluate/ports.ts'
import { protocolOfPort } from '../../model/defaults.ts'
import type { NetworkPolicyRule, PolicyPort } from '../../model/model.ts'
import { isPortName, listNamedPortsOfRule } from '../named-ports.ts'
import type { PolicyInCluster } from '../pod-policies.ts'
import { destinationsOfRule } from '../selected-pods.ts'
import { listExposedPortsOfPod, listUnservedPorts } from './port.ts'

/** The destination of a connection, and its port. */
export interface WantedPort extends Port {
  pod: PodEndpoint
}

/**
 * How sure a correction is. warning: `check` warns about the mistake. connection: only the wanted connection shows the
 * mistake. weak: the written value may be right.
 */
export type Evidence = 'warning' | 'connection' | 'weak'

export interface PortReplacement {
  port: PolicyPort
  meant: string | number
  evidence: Evidence
}

/**
 * Finds an unknown port name that was probably intended for the wanted port. An unknown name can also be a disabled
 * port, such as "metrics". So the name must resemble the wanted port's name, or else be the rule's only port while no
 * rule of the policy lists the wanted port.
 */
export function findWrongPortName(
  rule: NetworkPolicyRule,
  wantedPort: WantedPort,
  context: PolicyInCluster,
): PortReplacement | undefined {
  const containerPort = findDeclaredPort(wantedPort)
  if (!containerPort) return undefined
  const unknownNames = listNamedPortsOfRule(rule, context).filter(
    ({ port, name, ports }) =>
      protocolOfPort(port) === wantedPort.protocol && !ports.some(knownPort => knownPort.name === name),
  )
  const isOnlyCandidate = rule.ports.length === 1 && !isListedInPolicy(rule, wantedPort, context)
  const misnamedPort = unknownNames.find(
    ({ name }) => isOnlyCandidate || findNearestWord(name, [containerPort.name]) !== undefined,
  )
  const replacement = isPortName(containerPort.name) ? containerPort.name : containerPort.port
  return (
    misnamedPort && { port: misnamedPort.port, meant: replacement, evidence: misnamedPort.wide ? 'weak' : 'warning' }
  )
}

/** Finds a port number that no destination serves, and that is one edit away from the wanted port, which is served. */
export function findMistypedPortNumber(
  rule: NetworkPolicyRule,
  wantedPort: WantedPort,
  context: PolicyInCluster,
): PortReplacement | undefined {
  const isSimilar = (port: PolicyPort) =>
    protocolOfPort(port) === wantedPort.protocol && editDistance(`${port.port}`, `${wantedPort.port}`, 1) !== undefined
  if (!rule.ports.some(isSimilar) || !isServedByPod(wantedPort, context)) return undefined
  const pods = destinationsOfRule(rule, context)
  const port = listUnservedPorts(rule, context).find(
    unservedPort =>
      isSimilar(unservedPort) && !pods.some(pod => isConfiguredWith(pod, `${unservedPort.port}`, context)),
  )
  return port && { port, meant: wantedPort.port, evidence: 'connection' }
}

/** Whether a container declares the port, or a Service sends to it. */
export function isServedByPod(wanted: WantedPort, context: PolicyInCluster): boolean {
  const { workload } = wanted.pod
  const exposedPorts = workload ? listExposedPortsOfPod(workload, context) : []
  return (
    findDeclaredPort(wanted) !== undefined ||
    exposedPorts.some(({ number, servicePort }) => number === wanted.port && servicePort.protocol === wanted.protocol)
  )
}

const findDeclaredPort = ({ pod, port, protocol }: WantedPort) =>
  pod.ports.find(declared => declared.port === port && declared.protocol === protocol)

/** Whether a rule in the same direction lists the port. */
function isListedInPolicy({ direction }: NetworkPolicyRule, wanted: WantedPort, { policy }: PolicyInCluster): boolean {
  const rules = direction === 'Ingress' ? policy.ingress : policy.egress
  return rules.some(rule => rule.ports.length > 0 && opensPort(rule, wanted.protocol, wanted.port, wanted.pod))
}

/** Whether a built workload or its ConfigMaps have the number, so that the program may listen on it. */
function isConfiguredWith(workload: Workload, number: string, { cluster }: PolicyInCluster): boolean {
  const settings = readPodSettings(workload, name => cluster.findConfigMap(workload.namespace, name))
  const texts = [...listScalarTexts(workload.object.root), ...settings.map(({ text }) => text)]
  return texts.some(text => text.split(/\D+/).includes(number))
}
