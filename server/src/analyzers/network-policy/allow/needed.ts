import type { Connection, Request } from '../../../api/request.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { isDnsWorkload } from '../dns.ts'
import { type Endpoint, isSameAddress } from '../evaluate/endpoint.ts'
import type { Protocol } from '../evaluate/port-set.ts'
import { destinationOf, endpointsOf } from '../explain/resolve-ends.ts'
import { suggestConnections } from '../explain/suggested-ends.ts'
import { hasAll, isWholeWorkload, stableLabels } from './selectors.ts'

/** A connection as policies see it. */
export interface NeededConnection {
  request: Connection
  from: Endpoint
  to: Endpoint
  /** Those of the pods. Empty if neither the request nor the files name any. */
  ports: { protocol: Protocol; port: number }[]
}

/** `namespaces`: those that have policies. A request without a port means the ports that its destination declares. */
export const neededConnections = (
  requests: readonly Request[],
  cluster: ManifestCluster,
  namespaces: readonly string[],
): NeededConnection[] =>
  requests.flatMap(request => {
    if (!('from' in request)) return []
    const connection = suggestConnections(request, cluster, namespaces)[0]?.connection ?? request
    const { protocol = 'TCP', port = 0 } = connection
    const { from, to } = endpointsOf({ ...connection, protocol, port }, cluster)
    const { service } = destinationOf(connection, cluster)
    const declared = (service?.ports ?? (to.type === 'pod' ? to.ports : [])).filter(
      one => one.protocol === (connection.protocol ?? one.protocol),
    )
    // A client repeats a DNS query over TCP if the answer is too large.
    const isDns = port === 53 && to.type === 'pod' && isDnsWorkload(to)
    const asked = isDns
      ? ['UDP', 'TCP'].map(protocol => ({ protocol, port }))
      : port > 0
        ? [{ protocol, port }]
        : declared
    const ports = asked.map(one => {
      const seen = endpointsOf(
        { ...connection, protocol: one.protocol as Protocol, port: one.port },
        cluster,
      ).connection
      return { protocol: seen.protocol, port: seen.port }
    })
    return { request, from, to, ports: [...new Map(ports.map(one => [`${one.protocol} ${one.port}`, one])).values()] }
  })

/** Whether some pods are an end of a request: its workload, or else any with the labels that it names. */
export function isEnd(end: Endpoint, other: Endpoint): boolean {
  if (end.type === 'address' || other.type === 'address')
    return (
      end.type === 'address' && other.type === 'address' && !!end.ip && !!other.ip && isSameAddress(end.ip)(other.ip)
    )
  if (end.namespace !== other.namespace) return false
  if (isWholeWorkload(end))
    return end.workload?.kind === other.workload?.kind && end.workload?.name === other.workload?.name
  return hasAll(other.labels, stableLabels(end))
}
