import type { ConnectionRequest } from '../../../api/request.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { parseExternalName } from '../../../cluster/read-service.ts'
import type { ContainerPort, Service } from '../../../cluster/workload.ts'
import { FILES_NAMESPACE, formatNamespacedName } from '../../../objects/applied-to.ts'
import { formatPortWords } from '../../../request/line/connection.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { PROTOCOLS } from '../../shared/port-ranges.ts'
import { API_SERVICE_PORT, isApiServer } from '../evaluate/api-server.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { listServicesOfPod } from '../evaluate/endpoint.ts'
import { assumeTargetPort, resolveDestination, resolveTargetPort } from './resolve-ends.ts'

/** A connection in one cluster, with the sentences that say how its request was read. */
export interface ReadConnection {
  connection: ConnectionRequest
  notes: string[]
}

/** Replaces a destination that is an ExternalName Service with what it leads to. A circle of such Services leads nowhere. */
export function followAliases(connection: ConnectionRequest, cluster: ManifestIndex): ReadConnection {
  const aliases: Service[] = []
  let to = connection.to
  for (;;) {
    const { service } = resolveDestination({ ...connection, to }, cluster)
    if (!service?.externalName || hasPlaceholder(service.externalName) || aliases.includes(service)) break
    aliases.push(service)
    to = parseExternalName(service.externalName) ?? {
      type: 'host',
      host: service.externalName,
      alias: formatDnsName(aliases[0] ?? service),
    }
  }
  if (aliases.length === 0) return { connection, notes: [] }
  const notes = aliases.map(service => `Service ${titleOf(service)} is another name for ${service.externalName}`)
  return { connection: { ...withNamedPort(connection, cluster), to }, notes }
}

const formatDnsName = ({ name, namespace }: Service): string =>
  `${name}.${namespace === FILES_NAMESPACE ? 'NAMESPACE' : namespace}.svc.cluster.local`

const titleOf = ({ namespace, name }: Service): string => formatNamespacedName(namespace, name)

/** Resolves the port of a request in the destination and its Services. A `portName` stays if they do not have it. */
export function resolveRequestedPort(written: ConnectionRequest, cluster: ManifestIndex): ReadConnection {
  const connection = withApiServicePort(withNamedPort(written, cluster), cluster)
  const isNameResolved = written.portName !== undefined && connection.portName === undefined
  const nameNotes = isNameResolved
    ? [`The port ${written.portName} is ${formatPortWords({ ...connection, http: undefined })}`]
    : []
  const resolved = resolveServicePort(connection, cluster) ?? {
    connection,
    notes: listServiceAssumptions(connection, cluster),
  }
  return { ...resolved, notes: [...nameNotes, ...resolved.notes] }
}

/** Looks up a port's name: first in the Service if the destination is one, and otherwise first in the containers. */
function withNamedPort(request: ConnectionRequest, cluster: ManifestIndex): ConnectionRequest {
  const { portName, ...connection } = request
  if (portName === undefined) return request
  const { end, service } = resolveDestination(connection, cluster)
  const dialedPorts = service && (!service.isHeadless || end.type === 'address') ? service.ports : []
  const podPorts = end.type === 'pod' ? listPodPorts(end, service, cluster) : []
  const named = [...dialedPorts, ...podPorts].find(({ name }) => name === portName)
  const protocol = PROTOCOLS.find(known => known === named?.protocol)
  return named && protocol ? { ...connection, protocol, port: named.port } : request
}

/** Lists a pod's ports under the names that its containers and its Services give them. Those of `service` come first. */
function listPodPorts(pod: PodEndpoint, service: Service | undefined, cluster: ManifestIndex): ContainerPort[] {
  const listTargetPorts = (owner: Service) =>
    owner.ports.flatMap(entry => {
      const port = resolveTargetPort(owner, pod, entry)
      return typeof port === 'number' ? { ...entry, port } : []
    })
  if (service) return [...listTargetPorts(service), ...pod.ports]
  return [...pod.ports, ...listServicesOfPod(pod, cluster).flatMap(listTargetPorts)]
}

/** Clients only reach kube-apiserver through one port of its Service, so a request without a port is about that one. */
function withApiServicePort(connection: ConnectionRequest, cluster: ManifestIndex): ConnectionRequest {
  const { protocol = 'TCP', port } = connection
  const isForAnyPort = port === undefined && protocol === 'TCP'
  return isForAnyPort && isApiServer(resolveDestination(connection, cluster).end)
    ? { ...connection, ...API_SERVICE_PORT }
    : connection
}

function listServiceAssumptions(connection: ConnectionRequest, cluster: ManifestIndex): string[] {
  const { end, isService, service } = resolveDestination(connection, cluster)
  const { port } = connection
  if (!isService) return []
  if (end.type === 'address')
    return [`Service ${end.title} has no selector, and is assumed to lead out of the pod network`]
  if (service) return []
  if (port === undefined)
    return [`No file shows the ports of Service ${end.title}, so the answer is about those of its pods`]
  return assumeTargetPort(port) === port ? [`Service ${end.title} is assumed to forward ${port} to the same port`] : []
}

/**
 * Replaces a Service's port or nodePort in a request with the pod's port behind it, because policies only see that one.
 * Returns undefined if the destination itself has the port, or none of its Services has.
 */
function resolveServicePort(connection: ConnectionRequest, cluster: ManifestIndex): ReadConnection | undefined {
  const { protocol = 'TCP', port, to } = connection
  if (port === undefined || !cluster.memo(listForwardedPorts).has(port)) return undefined
  const { end, service: requestedService } = resolveDestination(connection, cluster)
  if (end.type !== 'pod') return undefined
  const declaredPorts = (requestedService ?? end).ports
  if (declaredPorts.some(declared => declared.port === port && declared.protocol === protocol)) return undefined
  // A pod's address and a recorded flow have the port that the pod saw.
  const mayBeServicePort = to.type !== 'address' && !connection.wasAllowed && !connection.wasDenied
  for (const service of requestedService ? [requestedService] : listServicesOfPod(end, cluster)) {
    if (service.isHeadless) continue
    const entries = service.ports.filter(entry => entry.protocol === protocol)
    const entry = entries.find(entry => entry.nodePort === port || (mayBeServicePort && entry.port === port))
    if (!entry) continue
    const podPort = resolveTargetPort(service, end, { protocol, port: entry.port })
    if (podPort === port) return undefined
    const requestPort = requestedService ? entry.port : podPort
    if (typeof requestPort !== 'number') continue
    const field = entry.port === port ? 'port' : 'nodePort'
    return {
      connection: { ...connection, port: requestPort },
      notes: [`${port} is a ${field} of Service ${titleOf(service)}, and policies see the pod's port ${podPort}`],
    }
  }
  return undefined
}

const listForwardedPorts = ({ services }: ManifestIndex) =>
  new Set(services.flatMap(({ ports }) => ports.flatMap(({ port, nodePort }) => [port, nodePort])))
