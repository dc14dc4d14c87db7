import type { Connection, ConnectionRequest } from '../../../api/request.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { Service } from '../../../cluster/workload.ts'
import { formatNamespacedName } from '../../../objects/applied-to.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { resolveDestination, resolveTargetPort } from './resolve-ends.ts'

/**
 * Replaces a Service's port or nodePort in a request with the pod's port behind it, because policies only see that one.
 * Returns undefined if the destination itself has the port, or none of its Services has.
 */
export function resolveServicePort(
  connection: ConnectionRequest,
  cluster: ManifestIndex,
): { connection: Connection; note: string } | undefined {
  const { protocol = 'TCP', port, to } = connection
  if (port === undefined || !cluster.memo(listForwardedPorts).has(port)) return undefined
  const { end, service: requestedService } = resolveDestination(connection, cluster)
  if (end.type !== 'pod') return undefined
  const declaredPorts = (requestedService ?? end).ports
  if (declaredPorts.some(declared => declared.port === port && declared.protocol === protocol)) return undefined
  // A pod's address and a recorded flow have the port that the pod saw.
  const mayBeServicePort = !('ip' in to) && !connection.wasAllowed && !connection.wasDenied
  for (const service of requestedService ? [requestedService] : listServicesOfPod(end, cluster)) {
    const entries = service.ports.filter(entry => entry.protocol === protocol)
    const entry = entries.find(entry => entry.nodePort === port || (mayBeServicePort && entry.port === port))
    if (!entry) continue
    const podPort = resolveTargetPort(service, end, { protocol, port: entry.port })
    if (podPort === port) return undefined
    const requestPort = requestedService ? entry.port : podPort
    if (typeof requestPort !== 'number') continue
    const title = formatNamespacedName(service.namespace, service.name)
    const field = entry.port === port ? 'port' : 'nodePort'
    return {
      connection: { ...connection, port: requestPort },
      note: `${port} is a ${field} of Service ${title}, and policies see the pod's port ${podPort}`,
    }
  }
  return undefined
}

const listForwardedPorts = ({ services }: ManifestIndex) =>
  new Set(services.flatMap(({ ports }) => ports.flatMap(({ port, nodePort }) => [port, nodePort])))

export const listServicesOfPod = ({ namespace, labels }: PodEndpoint, cluster: ManifestIndex): Service[] =>
  cluster
    .servicesIn(namespace)
    .filter(({ selector }) => selector.size > 0 && [...selector].every(([key, value]) => labels.get(key) === value))
