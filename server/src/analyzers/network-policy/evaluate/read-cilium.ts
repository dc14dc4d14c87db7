/** Reads CiliumNetworkPolicy and CiliumClusterwideNetworkPolicy. Only layers 3 and 4 are modeled. */

import type { KubernetesObject } from '../../../objects/object.ts'
import { readObjectMeta } from '../../../objects/object-meta.ts'
import { type LabelSelector, readLabelSelector } from '../../../objects/selectors.ts'
import { createReader, type StructReader } from '../../../objects/struct-reader.ts'
import { allHold, dependsOnTemplate, holdsOnlyIf } from '../../contract/truth.ts'
import { NAMESPACE_KEY, splitEndpointSelector } from '../model/cilium/labels.ts'
import {
  isPartInside,
  matchUnknownPart,
  needsAuthentication,
  PEER_LISTS,
  type RuleContext,
  readFqdnPattern,
  withUnknownPart,
} from '../model/cilium/read-peers.ts'
import { PROXY_FIELDS } from '../model/cilium/schema.ts'
import {
  createEmptySelector,
  createPeer,
  type Direction,
  type NetworkPolicy,
  type NetworkPolicyRule,
  type PolicyPort,
  type UnknownPart,
} from '../model/model.ts'
import { isClusterWide } from '../validate/cilium/analyze.ts'
import { listAgentRejections, listSpecs, parseCiliumPort, SECTIONS } from '../validate/cilium/rejections.ts'
import { listUnknownParts } from '../validate/cilium/unknown-parts.ts'
import { readHttpRules } from './http.ts'

type Context = Omit<RuleContext, 'isDeny'> & { unknownParts: readonly UnknownPart[] }

/**
 * Reads a Cilium policy object into one policy for `spec` and one for each item of `specs`. If Cilium rejects any of
 * them, all get that `rejection`.
 */
export function readCiliumPolicies(object: KubernetesObject, cluster: Context['cluster']): NetworkPolicy[] {
  const objectReader = createReader(object.root, object.path)
  const declaredSpecs = listSpecs(objectReader)
  const metadata = readObjectMeta(objectReader)
  const isPartlyUnknown = object.document.problems.length > 0 || objectReader.incomplete()
  const unknownParts = listUnknownParts(object)
  const mayHaveSpec = isPartlyUnknown || unknownParts.length > 0
  const specs =
    declaredSpecs.length === 0 && mayHaveSpec ? [createReader(undefined, [...object.path, 'spec'])] : declaredSpecs
  const policies = specs.map(spec => {
    const isForSpec = (part: UnknownPart) =>
      isPartInside(part, spec.path) || part.path.length === object.path.length + 1
    const context = { cluster, isClusterWide: isClusterWide(object), unknownParts: unknownParts.filter(isForSpec) }
    return readSpec(spec, context, isPartlyUnknown)
  })
  const rejection = object.memo(listAgentRejections)[0]?.reason
  return policies.map(policy => ({
    ...policy,
    path: object.path,
    metadata,
    extension: { ...policy.extension, rejection },
  }))
}

/**
 * Reads one spec into the NetworkPolicy model. A direction is isolated if it has rules, unless enableDefaultDeny
 * disables that.
 */
function readSpec(spec: StructReader, context: Context, isPartlyUnknown: boolean) {
  const endpointSelector = spec.struct('endpointSelector')
  const nodeSelector = spec.struct('nodeSelector')
  const hasKnownSelector =
    endpointSelector && !context.unknownParts.some(part => isPartInside(part, endpointSelector.path))
  const selector = hasKnownSelector
    ? readLabelSelector(endpointSelector)
    : createEmptySelector((endpointSelector ?? nodeSelector ?? spec).path)
  const selectorParts = splitEndpointSelector(context.isClusterWide ? selector : withoutOverwritten(selector))
  const rules = SECTIONS.flatMap(section =>
    spec.structs(section.key).flatMap((rule, index) => readRules(rule, index, section, context)),
  )
  const inDirection = (direction: Direction) => rules.filter(rule => rule.direction === direction)
  const defaultDeny = spec.struct('enableDefaultDeny')
  const isolatedDirections = (['Ingress', 'Egress'] as const).filter(
    direction => inDirection(direction).length > 0 && defaultDeny?.bool(direction.toLowerCase()) !== false,
  )
  const mayHaveMoreRules = isPartlyUnknown || spec.incomplete()
  const selectsPods =
    selectorParts.entity === undefined &&
    !nodeSelector &&
    (endpointSelector !== undefined || !isPartlyUnknown || dependsOnTemplate(false))
  return {
    podSelector: selectorParts.podSelector,
    podSelectorGiven: true,
    policyTypes: [],
    ingress: inDirection('Ingress'),
    egress: inDirection('Egress'),
    open: mayHaveMoreRules,
    incomplete: mayHaveMoreRules || selector.incomplete || rules.some(rule => rule.incomplete),
    extension: {
      tier: 'NetworkPolicy' as const,
      namespaceSelector: selectorParts.namespaceSelector,
      when: allHold([selectorParts.when, selectsPods]),
      assumesClusterName: selectorParts.assumesClusterName,
      isolates: isolatedDirections,
      isForNodes: nodeSelector !== undefined,
      unknownParts: context.unknownParts,
      unevaluatedPart: context.unknownParts.find(part => !isLimitedToRule(part, spec)),
    },
  }
}

/** A dns rule also affects other rules, because it decides which names toFQDNs can match. */
const isLimitedToRule = (part: UnknownPart, spec: StructReader): boolean =>
  SECTIONS.some(({ key }) => isPartInside(part, [...spec.path, key])) && part.path.at(-3) !== 'dns'

/**
 * Drops the namespace key with the prefix "k8s:", which Cilium overwrites with the policy's namespace. With another
 * prefix, the written condition still applies.
 */
const withoutOverwritten = (selector: LabelSelector): LabelSelector => ({
  ...selector,
  matchLabels: new Map([...selector.matchLabels].filter(([key]) => key !== `k8s:${NAMESPACE_KEY}`)),
})

/**
 * Reads one Cilium rule. Adds synthetic rules for fromRequires or toRequires, for named ports with an endPort, and for
 * ports with an unknown part.
 */
function readRules(
  reader: StructReader,
  index: number,
  { direction, prefix, isDeny }: (typeof SECTIONS)[number],
  context: Context,
): NetworkPolicyRule[] {
  const unknownParts = context.unknownParts.filter(part => isPartInside(part, reader.path))
  const peerLists = Object.entries(PEER_LISTS).map(([name, { read, isNoneIfEmpty }]) => {
    const peers = read(reader, prefix + name, { ...context, isDeny }).map(peer => withUnknownPart(peer, unknownParts))
    return { peers, isNone: isNoneIfEmpty && peers.length === 0 && reader.given(prefix + name) }
  })
  const peers = peerLists.flatMap(peerList => peerList.peers)
  const portGroups = reader.structs('toPorts')
  const { ports, unknownPorts } = readPorts(portGroups, unknownParts)
  const lookups = portGroups.flatMap(group => group.struct('rules')?.structs('dns') ?? []).map(readFqdnPattern)
  const noMatchReasons = [
    peerLists.some(({ isNone }) => isNone) && 'has an empty list of peers',
    reader.items('icmps').length > 0 && 'is for ICMP',
    portGroups.length > 0 && ports.length + unknownPorts.length === 0 && 'has an empty list of ports',
    peers.length + portGroups.length === 0 && 'has no peers and no ports',
  ]
  const narrowerPaths = [...peers, ...portGroups].map(({ path }) => path)
  const unknownPart = unknownParts.find(part => !narrowerPaths.some(path => isPartInside(part, path)))
  const hasRequires = reader.items(`${prefix}Requires`).length > 0
  const hasNamedRange = ports.some(({ port, endPort }) => typeof port === 'string' && endPort !== undefined)
  const mayHaveMoreItems = [reader, ...portGroups].some(partReader => partReader.incomplete())
  const rule: NetworkPolicyRule = {
    direction,
    index,
    path: reader.path,
    peers,
    peersGiven: true,
    ports,
    portsGiven: portGroups.length > 0,
    open: mayHaveMoreItems,
    incomplete: mayHaveMoreItems || [...peers, ...ports].some(part => part.incomplete),
    ...(isDeny && { action: 'Deny', label: `deny rule ${index + 1}` }),
    noMatch: unknownPart ? undefined : noMatchReasons.find(failure => failure !== false),
    when: allHold([needsAuthentication(reader), !unknownPart || matchUnknownPart(unknownPart)]),
    filters: portGroups.flatMap(group =>
      Object.keys(PROXY_FIELDS).flatMap(key => (group.given(key) ? [[...group.path, key]] : [])),
    ),
    lookups,
  }
  return [
    ...(ports.length > 0 || unknownPorts.length === 0 ? [rule] : []),
    ...unknownPorts.map(({ ports, when }) => ({ ...rule, ports, when: allHold([rule.when ?? true, when]) })),
    ...(hasRequires ? [createRequiresRule(rule, prefix)] : []),
    ...(hasNamedRange ? [createNamedRangeRule(rule)] : []),
  ]
}

/**
 * Separates the known ports of a rule from those that only match under a condition. An unknown protocol can be any
 * protocol on its port, and an unknown field can stand for any port.
 */
function readPorts(groups: readonly StructReader[], unknownParts: readonly UnknownPart[]) {
  const writtenPorts = groups
    .flatMap(group => group.structs('ports').map(item => ({ item, http: readHttpRules(group) })))
    .map(({ item, http }, index) => ({ ...readPort(item, index), ...(http.length > 0 && { http }) }))
  const portParts = unknownParts.filter(part =>
    groups.some(({ path }) => isPartInside(part, path) && part.path[path.length] !== 'rules'),
  )
  // An unknown field next to "ports" affects all of them.
  const affects = (part: UnknownPart, port: PolicyPort) => isPartInside(port, part.path.slice(0, -1))
  const unknownPorts = portParts.map(part => ({
    ports: writtenPorts
      .filter(port => isPartInside(part, [...port.path, 'protocol']))
      .map(port => ({ ...port, protocol: 'ANY', isAnyProtocol: true })),
    when: matchUnknownPart(part),
  }))
  return { ports: writtenPorts.filter(port => !portParts.some(part => affects(part, port))), unknownPorts }
}

/**
 * Models fromRequires or toRequires as a conditional deny rule. Until Cilium 1.18, a peer also had to have the required
 * labels, whichever rule allowed it.
 */
const createRequiresRule = (rule: NetworkPolicyRule, prefix: string): NetworkPolicyRule => ({
  ...rule,
  action: 'Deny',
  noMatch: undefined,
  ports: [],
  peers: [createPeer({ index: 0, path: rule.path, namespaceSelector: createEmptySelector(rule.path) })],
  when: holdsOnlyIf(`${prefix}Requires, which Cilium 1.19 removed`, `${prefix}Requires applies and is not met`),
})

/**
 * Models named ports with an endPort as a conditional rule for the range. Cilium's documentation says that endPort is
 * ignored, but its code builds a range.
 */
const createNamedRangeRule = (rule: NetworkPolicyRule): NetworkPolicyRule => ({
  ...rule,
  ports: rule.ports.flatMap(port => (typeof port.port === 'string' && port.endPort ? { ...port, port: 1 } : [])),
  when: holdsOnlyIf('whether Cilium makes a range from a named port and endPort', 'the named port starts the range'),
})

/** Port 0 is every port. An endPort that is not above the port is ignored. */
function readPort(item: StructReader, index: number): PolicyPort {
  const portText = item.text('port')
  const lastPort = item.int32('endPort') ?? 0
  const protocol = item.text('protocol') || 'ANY'
  const number = parseCiliumPort(portText)
  return {
    index,
    path: item.path,
    protocol,
    port: number === 0 ? undefined : (number ?? portText.toLowerCase()),
    endPort: number !== 0 && lastPort > (number ?? 0) ? lastPort : undefined,
    incomplete: item.incomplete(),
    isAnyProtocol: protocol === 'ANY',
  }
}
