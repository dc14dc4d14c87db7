/** Diagnoses why a rule's port matches no port that its destinations serve. */

import { readPodSettings } from '../../../../cluster/read-settings.ts'
import type { Service, ServicePort, Workload } from '../../../../cluster/workload.ts'
import { editDistance } from '../../../../kubernetes/nearest.ts'
import { isSameObject, listSourceScalars } from '../../../../objects/object.ts'
import { selectsAll } from '../../../../objects/selectors.ts'
import { verdictAtPort } from '../../evaluate/decision.ts'
import type { Endpoint, PodEndpoint } from '../../evaluate/endpoint.ts'
import { opensPort } from '../../evaluate/ports.ts'
import { protocolOfPort } from '../../model/defaults.ts'
import type { NetworkPolicyRule, Peer, PolicyPort } from '../../model/model.ts'
import {
  decidePodTraffic,
  isDecidedElsewhere,
  listAcceptingRules,
  type PolicyInCluster,
  runningPodOfWorkload,
} from '../pod-policies.ts'
import { targetPortNumber } from '../route-targets.ts'
import { boundsOfIpBlock, createOpenSamplePod, sampleAddressEndpoint, UNMATCHED_PEERS } from '../sample-ends.ts'
import { destinationsOfRule, podsMatchingPeer, selectedPods, selectsWholeNamespace } from '../selected-pods.ts'

/** A port of a pod that a Service sends to. */
interface ExposedPort {
  pod: Workload
  service: Service
  servicePort: ServicePort
  number: number
}

export interface PortMistake {
  /**
   * What is wrong with the rule's port:
   *   service: it is the Service's port instead of the targetPort.
   *   spare: the same, but the rule also allows the targetPort.
   *   typo: it is one edit away from the targetPort.
   *   closed: no rule allows any port that the pods expose.
   */
  type: 'service' | 'spare' | 'typo' | 'closed'
  port: PolicyPort
  meant: ExposedPort
  /** False if the rule is for a whole namespace, whose other pods may listen on the port. */
  isCertain: boolean
}

/**
 * Finds the mistakes in a rule's port numbers; names and ranges are skipped. Containers can listen on undeclared ports,
 * so a mistake needs a Service that shows the intended port.
 */
export function diagnosePorts(rule: NetworkPolicyRule, context: PolicyInCluster): PortMistake[] {
  if (rule.incomplete || context.policy.podSelector.incomplete) return []
  if (rule.direction === 'Egress' && rule.ports.length > 1 && rule.peers.some(isEveryPod)) return []
  const singlePorts = rule.ports.filter(isSingleNumber)
  const pods = singlePorts.length === 0 ? [] : destinationsOfRule(rule, context)
  if (pods.length === 0 || pods.some(({ incomplete }) => incomplete)) return []
  const destinations = { rule, pods, exposedPorts: listExposedPorts(pods, context) }
  return singlePorts
    .filter(port => !isServed(port, destinations))
    .flatMap(port => {
      const mistakes = findServicePorts(port, destinations, context)
      return mistakes.length > 0 ? mistakes : (findWrongNumber(port, destinations, context) ?? [])
    })
}

/**
 * Lists the rule's port numbers (not names or ranges) that no destination serves. Empty unless all destinations are in
 * the files.
 */
export function listUnservedPorts(rule: NetworkPolicyRule, context: PolicyInCluster): PolicyPort[] {
  if (rule.incomplete || context.policy.podSelector.incomplete) return []
  const pods = destinationsOfRule(rule, context)
  if (pods.length === 0 || pods.some(({ incomplete }) => incomplete)) return []
  const destinations = { rule, pods, exposedPorts: listExposedPorts(pods, context) }
  if (!namesKnownPods(destinations, context)) return []
  return rule.ports.filter(port => isSingleNumber(port) && !isServed(port, destinations))
}

const isSingleNumber = ({ port, endPort }: PolicyPort): boolean => typeof port === 'number' && endPort === undefined

/** The pods to which the ports of a rule apply. */
interface Destinations {
  rule: NetworkPolicyRule
  pods: readonly Workload[]
  exposedPorts: readonly ExposedPort[]
}

const isEveryPod = ({ namespaceSelector, podSelector }: Peer): boolean =>
  namespaceSelector !== undefined &&
  [namespaceSelector, podSelector].every(selector => !selector || selectsAll(selector))

/** Lists the ports of all Services that select one of the pods. Cached, because many policies select the same pods. */
function listExposedPorts(pods: readonly Workload[], context: PolicyInCluster): readonly ExposedPort[] {
  const cache = context.cluster.memo(createExposedPortCache)
  const exposedPorts = cache.get(pods) ?? pods.flatMap(pod => listExposedPortsOfPod(pod, context))
  cache.set(pods, exposedPorts)
  return exposedPorts
}

const createExposedPortCache = () => new WeakMap<readonly Workload[], readonly ExposedPort[]>()

export function listExposedPortsOfPod(pod: Workload, { lookup }: PolicyInCluster): ExposedPort[] {
  const services = lookup.services(pod.namespace, pod.labels).filter(service => isSelectedByService(pod, service))
  return services.flatMap(service =>
    service.ports.flatMap(servicePort => {
      const number = targetPortNumber(servicePort, pod)
      return number === undefined ? [] : { pod, service, servicePort, number }
    }),
  )
}

const isSelectedByService = ({ labels }: Workload, { selector, incomplete }: Service): boolean =>
  !incomplete && selector.size > 0 && [...selector].every(([key, value]) => labels.get(key) === value)

/** Whether a container declares the port, or a Service sends to it. */
function isServed(port: PolicyPort, { pods, exposedPorts }: Destinations): boolean {
  const isSame = (number: number, protocol: string) => number === port.port && protocol === protocolOfPort(port)
  return (
    pods.some(({ ports }) => ports.some(declared => isSame(declared.port, declared.protocol))) ||
    exposedPorts.some(({ number, servicePort }) => isSame(number, servicePort.protocol))
  )
}

/**
 * Detects a rule that lists a Service's port, although policies see the targetPort. The type is "spare" if the rule
 * also allows the targetPort. Several Services can have the port, so there is one mistake for each targetPort.
 */
function findServicePorts(
  port: PolicyPort,
  { rule, exposedPorts }: Destinations,
  context: PolicyInCluster,
): PortMistake[] {
  const protocol = protocolOfPort(port)
  return exposedPorts
    .filter(({ servicePort }) => servicePort.port === port.port && servicePort.protocol === protocol)
    .filter(({ number }, i, ports) => ports.findIndex(exposed => exposed.number === number) === i)
    .map(meant => {
      const type = opensPort(rule, protocol, meant.number) ? 'spare' : 'service'
      return { type, port, meant, isCertain: !selectsWholeNamespace(rule, context) }
    })
}

/**
 * Finds the Service targetPort that a rule's port number was probably intended to be: a blocked port that is one edit
 * away ("typo", 8008 for 8080), or a port of a pod whose exposed ports are all blocked ("closed"). Returns undefined if
 * a workload's configuration mentions the rule's number.
 */
function findWrongNumber(
  port: PolicyPort,
  destinations: Destinations,
  context: PolicyInCluster,
): PortMistake | undefined {
  const { rule, pods, exposedPorts } = destinations
  const candidates = exposedPorts.filter(({ servicePort }) => servicePort.protocol === protocolOfPort(port))
  const isOneEditAway = ({ number }: ExposedPort) => editDistance(`${port.port}`, `${number}`, 1) !== undefined
  if (candidates.length === 0 || !namesKnownPods(destinations, context)) return undefined
  const similarPort = candidates.find(
    exposedPort =>
      isOneEditAway(exposedPort) &&
      !isOpenedByOtherPolicy(exposedPort, rule, context) &&
      isClosedToPeers(exposedPort, rule, context),
  )
  const intendedPort =
    similarPort ?? candidates.find(({ pod }) => rule.direction === 'Ingress' && admitsNobody(pod, context))
  if (!intendedPort || pods.some(pod => mentionsNumber(pod, `${port.port}`, context))) return undefined
  return { type: similarPort ? 'typo' : 'closed', port, meant: intendedPort, isCertain: true }
}

/** Whether the rule selects its destinations by label, and the files have all of them and their policies. */
function namesKnownPods({ rule, pods }: Destinations, context: PolicyInCluster): boolean {
  if (selectsWholeNamespace(rule, context)) return false
  const isKnown = (peer: Peer) => podsMatchingPeer(peer, context).length > 0
  if (rule.direction === 'Egress' && !rule.peers.every(isKnown)) return false
  return pods.every(pod => !context.lookup.hasIncomplete(pod.namespace) && !isDecidedElsewhere(pod, 'Ingress', context))
}

/**
 * Checks whether another policy already opens the exposed port. If so, the similar number in this ingress rule is
 * probably not a typo.
 */
function isOpenedByOtherPolicy(
  exposed: ExposedPort,
  { direction }: NetworkPolicyRule,
  context: PolicyInCluster,
): boolean {
  if (direction === 'Egress') return false
  const pod = runningPodOfWorkload(exposed.pod, context)
  const otherPolicies = context.evaluator
    .policies('ingress', pod)
    .filter(({ indexed }) => !isSameObject(indexed.object, context.object))
  return listAcceptingRules(otherPolicies, 'Ingress').some(
    rule => rule.ports.length > 0 && opensPort(rule, exposed.servicePort.protocol, exposed.number, pod),
  )
}

/**
 * Checks whether the exposed port is denied, in the rule's direction, between a selected pod and one of the rule's
 * peers.
 */
function isClosedToPeers(exposed: ExposedPort, rule: NetworkPolicyRule, context: PolicyInCluster): boolean {
  const port = { protocol: exposed.servicePort.protocol, port: exposed.number }
  const destination = runningPodOfWorkload(exposed.pod, context)
  const isDenied = (pod: PodEndpoint, peer: Endpoint) =>
    verdictAtPort(decidePodTraffic(pod, rule.direction, peer, context), port) === 'denied'
  if (opensPort(rule, port.protocol, port.port, destination)) return false
  if (rule.direction === 'Egress') return selectedPods(context).some(source => isDenied(source, destination))
  return listSampleSources(rule, exposed.pod.namespace, context).some(source => isDenied(destination, source))
}

/** Returns a sample source for each peer of an ingress rule. A rule without peers gets a pod that no rule names. */
function listSampleSources({ peers }: NetworkPolicyRule, namespace: string, context: PolicyInCluster): Endpoint[] {
  if (peers.length === 0) return [UNMATCHED_PEERS.cluster]
  return peers.map(peer => {
    if (peer.ipBlock) return sampleAddressEndpoint(boundsOfIpBlock(peer.ipBlock)[0])
    const [workload] = podsMatchingPeer(peer, context)
    if (workload) return runningPodOfWorkload(workload, context)
    return { ...createOpenSamplePod(peer, context.cluster, namespace), unknown: false, isNamespaceUnknown: false }
  })
}

/** Whether no ingress rule allows any port that the Services of a pod send to. */
function admitsNobody(workload: Workload, context: PolicyInCluster): boolean {
  const pod = runningPodOfWorkload(workload, context)
  const policies = context.evaluator.policies('ingress', pod)
  const rules = listAcceptingRules(policies, 'Ingress')
  const isOpen = ({ servicePort, number }: ExposedPort) =>
    rules.some(rule => rule.incomplete || opensPort(rule, servicePort.protocol, number, pod))
  return policies.some(({ isolates }) => isolates) && !listExposedPortsOfPod(workload, context).some(isOpen)
}

/** Whether a workload, its ConfigMaps or the values of its chart have the number, so that the program may listen on it. */
function mentionsNumber(workload: Workload, number: string, { cluster }: PolicyInCluster): boolean {
  const settings = readPodSettings(workload, name => cluster.findConfigMap(workload.namespace, name))
  const texts = [...listSourceScalars(workload.object), ...settings.map(({ text }) => text)]
  return texts.some(text => text.includes(number) && text.split(/\D+/).includes(number))
}
