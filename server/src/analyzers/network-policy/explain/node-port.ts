import type { Connection } from '../../../api/request.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import type { Service } from '../../../cluster/workload.ts'
import { formatNamespacedName } from '../../../objects/applied-to.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { resolveDestination, resolveTargetPort } from './resolve-ends.ts'

/**
 * Replaces a nodePort in a request with the port behind it, because policies never see a nodePort. Returns undefined
 * if the port is not a nodePort of the destination, or the destination itself has this port.
 */
export function resolveNodePort(
  connection: Connection,
  cluster: ManifestCluster,
): { connection: Connection; note: string } | undefined {
  const { protocol = 'TCP', port } = connection
  if (port === undefined || !cluster.memo(listNodePorts).has(port)) return undefined
  const { end, service: requestedService } = resolveDestination(connection, cluster)
  if (end.type !== 'pod') return undefined
  const declaredPorts = (requestedService ?? end).ports
  if (declaredPorts.some(declared => declared.port === port && declared.protocol === protocol)) return undefined
  for (const service of requestedService ? [requestedService] : listServicesOfPod(end, cluster)) {
    const entry = service.ports.find(servicePort => servicePort.nodePort === port && servicePort.protocol === protocol)
    if (!entry) continue
    const podPort = resolveTargetPort(service, end, { protocol, port: entry.port })
    const requestPort = requestedService ? entry.port : podPort
    if (typeof requestPort !== 'number') continue
    const title = formatNamespacedName(service.namespace, service.name)
    return {
      connection: { ...connection, port: requestPort },
      note: `${port} is a nodePort of Service ${title}, and policies see the pod's port ${podPort}`,
    }
  }
  return undefined
}

const listNodePorts = ({ services }: ManifestCluster) =>
  new Set(services.flatMap(({ ports }) => ports.map(({ nodePort }) => nodePort)))

export const listServicesOfPod = ({ namespace, labels }: PodEndpoint, cluster: ManifestCluster): Service[] =>
  cluster
    .servicesIn(namespace)
    .filter(({ selector }) => selector.size > 0 && [...selector].every(([key, value]) => labels.get(key) === value))
