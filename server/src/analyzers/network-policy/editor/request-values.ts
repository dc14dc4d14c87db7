/** Lists the suggestions for the source, destination and port fields of the editor's request form. */

import type { Connection, End } from '../../../api/request.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { formatEnd } from '../../../request/line/connection.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { Editing, RequestValue } from '../../contract/editing.ts'
import { PROTOCOLS } from '../../shared/port-ranges.ts'
import { apiServerPorts, isApiServer } from '../evaluate/api-server.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { listServicesOfPod } from '../evaluate/endpoint.ts'
import { matchPeers } from '../evaluate/peer.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { resolvePolicyPort } from '../evaluate/ports.ts'
import { resolveDestination } from '../explain/resolve-ends.ts'
import type { NetworkPolicyRule } from '../model/model.ts'
import { allPolicyRules } from '../model/parts.ts'
import {
  canBeDestination,
  clusterOfContext,
  formatRuleName,
  isPeerEnd,
  listRequestEnds,
  type RequestEnd,
  readIndexedPolicies,
  resolveRequestEnd,
  selectsEnd,
} from './request-ends.ts'

export const listConnectionValues: Editing['requestValues'] = ({ field, request, object }, context) => {
  if (!('from' in request)) return []
  if (field === 'port') return listPortValues(request, object, context)
  const ends = listEndValues(object, context)
  if (field === 'from') return ends.map(({ type, endpoint, sets, ...value }) => value)
  return ends.filter(canBeDestination).map(end => toDestinationValue(end, clusterOfContext(context)))
}

function toDestinationValue({ type, endpoint, ...value }: RequestEnd, cluster: ManifestIndex): RequestValue {
  if (value.sets) return { ...value, detail: `sets the port to ${value.sets.port}` }
  // Without a port, kube-apiserver means the port of its Service.
  if (isApiServer(endpoint)) return { ...value, sets: { port: '' } }
  const [port, ...otherPorts] = new Set(listDestinationPorts(endpoint, cluster).map(formatRequestPort))
  return otherPorts.length === 0 && port ? { ...value, onlyPort: port } : value
}

const formatRequestPort = ({ protocol, port }: RequestPort): string => `${protocol} ${port}`

/**
 * Lists the values for the source or destination: the pods that the open policy selects, its peers, the ends that every
 * cluster has, the rest of its namespace, and then all others.
 */
function listEndValues(object: KubernetesObject | undefined, context: CheckContext): RequestEnd[] {
  const { openPolicies, policies } = readPolicies(object, context)
  const ends = listRequestEnds(policies, clusterOfContext(context))
  const isInNamespace = (end: Endpoint) =>
    end.type === 'pod' && openPolicies.some(({ namespace }) => namespace === end.namespace)
  const groups = [
    ends.filter(({ endpoint }) => openPolicies.some(indexed => selectsEnd(indexed, endpoint))),
    ends.filter(({ endpoint }) => openPolicies.some(indexed => hasPeer(indexed, endpoint))),
    ends.filter(({ type }) => type === 'fixed'),
    ends.filter(({ endpoint }) => isInNamespace(endpoint)),
    ends,
  ]
  return [...new Set(groups.flat())]
}

/** `policies` starts with those of the open object. */
function readPolicies(object: KubernetesObject | undefined, context: CheckContext) {
  const openPolicies = readIndexedPolicies(object ? [object] : [], context)
  const otherPolicies = readIndexedPolicies(context.deployed?.().objects ?? [], context)
  return { openPolicies, policies: [...openPolicies, ...otherPolicies] }
}

const hasPeer = (indexed: IndexedPolicy, end: Endpoint): boolean =>
  allPolicyRules(indexed.policy).some(({ peers }) => peers.some(peer => isPeerEnd(peer, indexed, end)))

/** A port that a request can have. */
export interface RequestPort extends Pick<Required<Connection>, 'protocol' | 'port'> {
  detail?: string
  /** The port of a Service that forwards to it. */
  servicePort?: number
}

/** Lists the ports of the open policy's rules for a connection, then those of the destination and of other rules. */
function listPortValues(
  connection: Connection,
  object: KubernetesObject | undefined,
  context: CheckContext,
): RequestValue[] {
  const cluster = clusterOfContext(context)
  const { openPolicies, policies } = readPolicies(object, context)
  const ends = listRequestEnds(policies, cluster)
  const from = findEndpoint(connection.from, ends, cluster)
  const to = findEndpoint(connection.to, ends, cluster)
  const listPorts = (indexed: IndexedPolicy) =>
    listRulesForEnds(indexed, from, to).flatMap(rule =>
      listRulePorts(rule, to).map(port => ({ ...port, detail: formatRuleName(rule, indexed) })),
    )
  const { service } = resolveDestination(connection, cluster)
  const ports: RequestPort[] = [
    ...openPolicies.flatMap(listPorts),
    ...(service?.ports ?? []).flatMap(port => toRequestPort(port, `port of Service ${service?.name}`)),
    ...listDestinationPorts(to, cluster),
    ...policies.flatMap(listPorts),
  ]
  const portsByText = Map.groupBy(ports, formatRequestPort)
  return Array.from(portsByText, ([text, equalPorts]) => {
    // Policies only see the pod's port, but people know that of the Service.
    const forwarded = equalPorts.find(
      ({ servicePort }) => servicePort && ports.every(({ port }) => port !== servicePort),
    )
    if (!forwarded) return { text, detail: equalPorts[0]?.detail }
    return { text, detail: forwarded.detail, keywords: [`${forwarded.servicePort}`] }
  })
}

/** Prefers a known end, which the request may name without its namespace. */
function findEndpoint(end: End, ends: readonly RequestEnd[], cluster: ManifestIndex): Endpoint {
  const name = formatEnd(end)
  const knownEnd = ends.find(({ text }) => text === name || text.endsWith(`/${name}`))
  return knownEnd?.endpoint ?? resolveRequestEnd(end, cluster)
}

/** Lists the rules of a policy that apply to one end, and may match the other. */
const listRulesForEnds = (indexed: IndexedPolicy, from: Endpoint, to: Endpoint): NetworkPolicyRule[] => [
  ...(selectsEnd(indexed, to) ? indexed.policy.ingress.filter(rule => matchPeers(rule, from, indexed)) : []),
  ...(selectsEnd(indexed, from) ? indexed.policy.egress.filter(rule => matchPeers(rule, to, indexed)) : []),
]

/** Lists the first port of each range in a rule. A named port is looked up in the destination. */
export const listRulePorts = ({ ports }: NetworkPolicyRule, destination: Endpoint): RequestPort[] =>
  ports
    .filter(({ port }) => port !== undefined)
    .flatMap(item => resolvePolicyPort(item, destination).slice(0, item.isAnyProtocol ? 2 : 1))
    .filter(({ reasons }) => reasons.includes(true))
    .map(({ protocol, first }) => ({ protocol, port: first }))

/** Lists the ports that a destination is known to listen on: its container ports, and its Services' target ports. */
export function listDestinationPorts(destination: Endpoint, cluster: ManifestIndex): RequestPort[] {
  if (destination.type === 'address') return isApiServer(destination) ? apiServerPorts(cluster) : []
  return [
    ...destination.ports.flatMap(port => toRequestPort(port, `container port ${port.name}`.trim())),
    ...listServicesOfPod(destination, cluster).flatMap(({ name, ports }) =>
      ports.flatMap(({ protocol, port: servicePort, targetPort = servicePort }) => {
        const port = destination.ports.find(({ name }) => name === targetPort)?.port ?? targetPort
        const detail = `Service ${name} forwards port ${servicePort} to it`
        return toRequestPort({ protocol, port }, detail).map(requestPort => ({ ...requestPort, servicePort }))
      }),
    ),
  ]
}

function toRequestPort(written: { protocol: string; port: number | string }, detail: string): RequestPort[] {
  const { port } = written
  const protocol = PROTOCOLS.find(validProtocol => validProtocol === written.protocol)
  return protocol && typeof port === 'number' && port > 0 ? [{ protocol, port, detail }] : []
}
