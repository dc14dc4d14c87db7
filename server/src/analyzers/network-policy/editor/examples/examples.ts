import type { Connection } from '../../../../api/request.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { Editing } from '../../../editing.ts'
import { isolatesDirection, namespaceOfPolicy, protocolOfPort } from '../../defaults.ts'
import { verdictAtPort } from '../../evaluate/decision.ts'
import { sideOfDirection } from '../../evaluate/selection.ts'
import { resolveEndpoints } from '../../explain/resolve-ends.ts'
import { type Direction, type NetworkPolicyRule, type PolicyPort, rulesForDirection } from '../../model.ts'
import { DIRECTIONS } from '../../parts.ts'
import { createPolicyContext, type PolicyContext } from '../../policy-context.ts'
import { readNetworkPolicyObject } from '../../policy-of.ts'
import { selectedWorkloads } from '../../selected-pods.ts'
import {
  exampleEndOfSelector,
  exampleEndsOfPeer,
  hasCertainName,
  listUnrelatedEnds,
  type PortAndProtocol,
  type WritableEnd,
  writableEndOfWorkload,
} from './other-endpoints.ts'

/**
 * Suggests one allowed and one denied connection for each isolated direction. Only the selected pods' side is
 * evaluated.
 */
export const listExampleConnections: Editing['examples'] = (object, context) => {
  const policyContext = createPolicyContext(object, readNetworkPolicyObject(object, context), context)
  if (policyContext.policy.incomplete) return []
  return DIRECTIONS.filter(direction => isolatesDirection(policyContext.policy, direction)).flatMap(direction =>
    examplesOf(direction, policyContext),
  )
}

/** Tries candidate connections in one direction until it has an allowed and a denied example. */
function examplesOf(direction: Direction, context: PolicyContext): Required<Connection>[] {
  const { policy, cluster, evaluator } = context
  const namedWorkload = selectedWorkloads(context).find(hasCertainName)
  const selectedPodEnd = namedWorkload
    ? writableEndOfWorkload(namedWorkload)
    : exampleEndOfSelector(policy.podSelector, namespaceOfPolicy(policy))
  const examplesByVerdict: {
    allowed?: Required<Connection>
    denied?: Required<Connection>
    depends?: Required<Connection>
  } = {}
  for (const connection of connectionsOf(direction, selectedPodEnd, context)) {
    if (!isUsableExample(connection)) continue
    const { from, to, connection: port } = resolveEndpoints(connection, cluster)
    examplesByVerdict[verdictAtPort(evaluator.side(sideOfDirection(direction), from, to), port)] ??= connection
    // There can be thousands of policies to evaluate for each connection.
    if (examplesByVerdict.allowed && examplesByVerdict.denied) break
  }
  return [examplesByVerdict.allowed ?? [], examplesByVerdict.denied ?? []].flat()
}

/** Yields candidate connections: first with the rules' peers, then with unrelated pods and addresses. */
function* connectionsOf(
  direction: Direction,
  selectedPodEnd: WritableEnd,
  context: PolicyContext,
): Generator<Required<Connection>> {
  const rules = rulesForDirection(context.policy, direction)
  const buildConnection = (peerEnd: WritableEnd, rule: NetworkPolicyRule | undefined): Required<Connection> => {
    const [from, to] = direction === 'Ingress' ? [peerEnd, selectedPodEnd] : [selectedPodEnd, peerEnd]
    return { from: from.end, to: to.end, ...chooseExamplePort(rule, to) }
  }
  const unrelatedEnds = listUnrelatedEnds(context)
  for (const rule of rules) {
    const peersWithPodsFirst = rule.peers.toSorted((a, b) => Number(!!a.ipBlock) - Number(!!b.ipBlock))
    const peerEnds =
      rule.peers.length === 0 ? unrelatedEnds : peersWithPodsFirst.flatMap(peer => exampleEndsOfPeer(peer, context))
    for (const peerEnd of peerEnds) yield buildConnection(peerEnd, rule)
  }
  for (const unrelatedEnd of unrelatedEnds) yield buildConnection(unrelatedEnd, rules[0])
}

/** Checks whether a connection is usable as an example: its ends differ and contain no template placeholders. */
const isUsableExample = ({ from, to }: Required<Connection>): boolean => {
  const [fromJson, toJson] = [JSON.stringify(from), JSON.stringify(to)]
  return fromJson !== toJson && !hasPlaceholder(fromJson + toJson)
}

/** Chooses the example's port: from the rule, or else the destination's first container port, or else 80. */
function chooseExamplePort(rule: NetworkPolicyRule | undefined, { workload }: WritableEnd): PortAndProtocol {
  const ports = workload?.ports ?? []
  for (const port of rule?.ports ?? []) {
    const number = typeof port.port === 'number' ? port.port : ports.find(({ name }) => name === port.port)?.port
    const protocol = asValidProtocol(protocolOfPort(port))
    if (number !== undefined && protocol) return { protocol, port: number }
  }
  const first = ports[0]
  const protocol = asValidProtocol(ruleProtocol(rule?.ports[0]) ?? first?.protocol ?? 'TCP') ?? 'TCP'
  return { protocol, port: first?.port ?? 80 }
}

const ruleProtocol = (port: PolicyPort | undefined): string | undefined => port && protocolOfPort(port)

const PROTOCOLS: Readonly<Record<string, Required<Connection>['protocol']>> = { TCP: 'TCP', UDP: 'UDP', SCTP: 'SCTP' }

const asValidProtocol = (protocol: string): Required<Connection>['protocol'] | undefined =>
  Object.hasOwn(PROTOCOLS, protocol) ? PROTOCOLS[protocol] : undefined
