import type { Connection, End, Entity } from '../../../api/request.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { findNamedWorkload, findWorkloadByLabels, findWorkloadOfPod } from '../../../cluster/find-workload.ts'
import { findNumberedLabels, labelsOfRunningPods } from '../../../cluster/pod-labels.ts'
import { withNameLabel } from '../../../cluster/read-namespace.ts'
import type { ContainerPort, Service, Workload } from '../../../cluster/workload.ts'
import { isLoopbackIp, parseIp } from '../../../kubernetes/ip.ts'
import { FILES_NAMESPACE, formatNamespacedName } from '../../../objects/applied-to.ts'
import { canDifferFromText } from '../../../objects/object.ts'
import { type Labels, selectsLabels } from '../../../objects/selectors.ts'
import { ANY_POD } from '../../../request/connection.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { API_SERVER, API_SERVER_NAMESPACE, findApiService, isApiService, isUsualApiServiceIp } from '../api-server.ts'
import { DNS_POD, isClusterDnsName } from '../dns-pod.ts'
import { isTunneled, TUNNEL } from '../evaluate/ambient-mesh.ts'
import { type Endpoint, isSameAddress, type PodEndpoint } from '../evaluate/endpoint.ts'
import { NODES, OWN_NODE } from '../reach/named-ends.ts'

/** Changes what is assumed about the pods at the ends of a connection. */
export type AdjustPod = (pod: PodEndpoint) => PodEndpoint

/** The ends, and the connection with the port of the pods if the request names that of their Service, or with that of a mesh. */
export function resolveEndpoints(
  connection: Required<Connection>,
  cluster: ManifestCluster,
  adjustPod: AdjustPod = pod => pod,
): { connection: Required<Connection>; from: Endpoint; to: Endpoint } {
  const { protocol, port } = connection
  const adjust = (resolved: ResolvedEnd): ResolvedEnd =>
    resolved.end.type === 'pod' ? { ...resolved, end: adjustPod(resolved.end) } : resolved
  const from = adjust(endpointOf(connection.from, cluster))
  const to = adjust(resolveDestination(connection, cluster))
  if (protocol === TUNNEL.protocol && isTunneled(from.end, to.end))
    return { connection: { ...connection, ...TUNNEL }, from: from.end, to: to.end }
  if (to.end.type === 'address' || !to.isService) return { connection, from: from.end, to: to.end }
  const targetPort = to.service ? serviceTarget(to.service, to.end, { protocol, port }) : ''
  if (typeof targetPort === 'string') return { connection, from: from.end, to: { ...to.end, targetPort: targetPort } }
  return { connection: { ...connection, port: targetPort }, from: from.end, to: to.end }
}

/** `isService` if the request names a Service, which no file may show. */
interface ResolvedEnd {
  end: Endpoint
  isService?: boolean
  service?: Service
}

export const resolveDestination = ({ to, port }: Connection, cluster: ManifestCluster): ResolvedEnd =>
  endpointOf(to, cluster, port ?? 0)

function endpointOf(end: End, cluster: ManifestCluster, port?: number): ResolvedEnd {
  if ('ip' in end && end.entity) return { end: entityEndpoint(end.ip, end.entity) }
  if ('ip' in end) return addressEndpoint(end.ip, cluster, port)
  if ('service' in end) return serviceEndpoint(end.namespace ?? cluster.namespace, end.service, cluster)
  if ('podName' in end && end.namespace === undefined) return { end: hostEndpoint(end.podName, port === undefined) }
  const { namespace = cluster.namespace } = end
  const { podLabels } = end
  const given = podLabels && new Map(Object.entries(podLabels))
  if ('workload' in end) {
    const { kind, name } = end.workload
    const workload = findNamedWorkload(cluster.workloadsIn(namespace), kind, name)
    return {
      end: podEndpoint({ title: formatNamespacedName(namespace, name), name, namespace, workload, given }, cluster),
    }
  }
  if ('podName' in end) return namedEnd(namespace, end.podName, given, cluster)
  const labels = given ?? new Map<string, string>()
  const workload = findWorkloadByLabels(cluster.workloadsIn(namespace), labels)
  const title = formatNamespacedName(namespace, labels.size > 0 ? `(${formatLabels(labels)})` : ANY_POD)
  const pod = podEndpoint({ title, namespace, workload, given: labels }, cluster)
  const { namespaceLabels } = end
  if (!namespaceLabels) return { end: pod }
  return {
    end: {
      ...pod,
      isNamespaceIncomplete: false,
      isNamespaceAssumed: false,
      namespaceLabels: withNameLabel(namespace, new Map(Object.entries(namespaceLabels))),
    },
  }
}

export const KUBELET = 'kubelet'

/** Only the kubelet and hosts outside the cluster have no namespace here. A kubelet only connects to the pods of its own node. */
function hostEndpoint(name: string, isSource: boolean): Endpoint {
  if (name === KUBELET) return { ...(isSource ? OWN_NODE : NODES), title: name }
  return { type: 'address', title: name, ip: undefined, unknown: true, hostName: name }
}

/** A pod or workload with this name; a Service if there is none. */
function namedEnd(namespace: string, name: string, given: Labels | undefined, cluster: ManifestCluster): ResolvedEnd {
  const replica = cluster.replicas.find(pod => pod.name === name && pod.namespace === namespace)
  const workloadMatch = replica
    ? { workload: replica, isWholeWorkload: false }
    : findWorkloadOfPod(cluster.workloadsIn(namespace), name)
  if (!workloadMatch && !given) {
    const isService =
      cluster.servicesIn(namespace).some(service => service.name === name) ||
      isClusterDnsName(namespace, name) ||
      isApiService(namespace, name)
    if (isService) return serviceEndpoint(namespace, name, cluster)
    if (namespace === API_SERVER_NAMESPACE && name === API_SERVER.title) return { end: API_SERVER }
  }
  const title = formatNamespacedName(namespace, name)
  const podName = workloadMatch?.isWholeWorkload ? undefined : name
  return { end: podEndpoint({ title, name, namespace, workload: workloadMatch?.workload, given, podName }, cluster) }
}

/** The pods of a Service. The Service of the API server, and others without a selector, have addresses instead. */
function serviceEndpoint(namespace: string, name: string, cluster: ManifestCluster): ResolvedEnd {
  const service = cluster.servicesIn(namespace).find(candidateService => candidateService.name === name)
  const title = formatNamespacedName(namespace, name)
  if (!service && isClusterDnsName(namespace, name))
    return { end: { ...DNS_POD, title, isNamespaceAssumed: isAssumedNamespace(namespace, cluster) } }
  if (isApiService(namespace, name) && !service?.selector.size) return { end: { ...API_SERVER, title } }
  if (service?.selector.size === 0 && !service.incomplete)
    return { end: { type: 'address', title, ip: undefined, unknown: true } }
  const isService = true
  if (!service)
    return { end: podEndpoint({ title, name, namespace, workload: undefined, given: undefined }, cluster), isService }
  const selected = { path: [], matchLabels: service.selector, matchExpressions: [], incomplete: false }
  const workloads = cluster.workloadsIn(namespace).filter(({ labels }) => selectsLabels(selected, labels))
  const [workload, ...more] = workloads
  if (workload && more.length === 0)
    return { end: podEndpoint({ title, name, namespace, workload, given: undefined }, cluster), isService, service }
  // No file shows the pods, or several workloads do: they have the labels that the Service selects, and others.
  const pod = podEndpoint({ title, name, namespace, workload: undefined, given: service.selector }, cluster)
  const ports =
    workload?.ports.filter(port =>
      more.every(otherWorkload => otherWorkload.ports.some(otherPort => isSamePort(otherPort, port))),
    ) ?? []
  const portsKnown =
    workloads.length > 0 && workloads.every(candidateWorkload => candidateWorkload.ports.length === ports.length)
  return { end: { ...pod, ports, portsKnown, unknown: true, incomplete: service.incomplete }, isService, service }
}

/** A flow says what an address is, which the files usually do not know. */
function entityEndpoint(text: string, entity: Entity): Endpoint {
  const title = `${text} (${entity})`
  return { type: 'address', title, ip: parseIp(text), isNode: entity !== 'ingress', locations: [entity] }
}

/** The pods of a workload in the files; for a Pod, the pod itself. */
export function endpointOfWorkload(workload: Workload, cluster: ManifestCluster): PodEndpoint {
  const { kind, namespace, name } = workload
  const pod = podEndpoint(
    { title: formatNamespacedName(namespace, name), name, namespace, workload, given: undefined },
    cluster,
  )
  return kind === 'Pod' ? { ...pod, podName: name } : pod
}

interface KnownPod {
  title: string
  name?: string
  namespace: string
  workload: Workload | undefined
  /** Labels in the request, which override those in the file. */
  given: Labels | undefined
  podName?: string | undefined
}

/** Whether the name of a namespace is known, and no file shows its labels. */
const isAssumedNamespace = (namespace: string, cluster: ManifestCluster): boolean =>
  namespace !== FILES_NAMESPACE && !hasPlaceholder(namespace) && !cluster.namespaces.has(namespace)

function podEndpoint(
  { title, name, namespace, workload, given, podName }: KnownPod,
  cluster: ManifestCluster,
): PodEndpoint {
  const running = workload && !given ? labelsOfRunningPods(workload, podName) : undefined
  const written = cluster.namespaces.get(namespace)
  return {
    type: 'pod',
    title,
    name,
    namespace,
    namespaceLabels: cluster.namespaceLabels(namespace),
    isNamespaceUnknown: namespace === FILES_NAMESPACE,
    isNamespaceIncomplete: written?.incomplete === true && canDifferFromText(written.object),
    isNamespaceAssumed: isAssumedNamespace(namespace, cluster),
    labels: given ?? running?.labels ?? new Map(),
    openKeys: running?.openKeys ?? [],
    numberedLabels: running && workload && findNumberedLabels(workload),
    ports: workload?.ports ?? [],
    portsKnown: workload !== undefined,
    podIPs: workload?.podIPs ?? [],
    serviceIPs: [],
    hostIPs: workload?.hostIPs ?? [],
    hostNetwork: workload?.hostNetwork ?? false,
    podName,
    workload,
    unknown: workload === undefined && given === undefined,
    incomplete:
      given === undefined && workload !== undefined && workload.incomplete && canDifferFromText(workload.object),
  }
}

/**
 * The address of a pod in the files means that pod, unless it uses hostNetwork and so has its node's address. The address
 * of a Service means its pods; an external one only on the Service's ports, because nodes and other Services can share it.
 * Port 0 is any port.
 */
function addressEndpoint(text: string, cluster: ManifestCluster, port: number | undefined): ResolvedEnd {
  const ip = parseIp(text)
  if (ip && isLoopbackIp(ip)) return { end: { type: 'address', title: text, ip, isLoopback: true } }
  const pods = [...cluster.workloads, ...cluster.replicas]
  const pod = ip && pods.find(({ podIPs, hostNetwork }) => !hostNetwork && podIPs.some(isSameAddress(ip)))
  if (pod) {
    const { namespace, name } = pod
    const title = `${text} (${formatNamespacedName(namespace, name)})`
    return {
      end: { ...podEndpoint({ title, name, namespace, workload: pod, given: undefined }, cluster), podName: name },
    }
  }
  const service =
    ip &&
    cluster.services.find(candidateService =>
      (candidateService.ports.some(entry => port === 0 || entry.port === port)
        ? candidateService.addresses
        : candidateService.clusterIPs
      ).some(isSameAddress(ip)),
    )
  const serviceEnd = service && serviceEndpoint(service.namespace, service.name, cluster)
  if (ip && serviceEnd?.end.type === 'pod') {
    return { ...serviceEnd, end: { ...serviceEnd.end, title: `${text} (${serviceEnd.end.title})`, serviceIPs: [ip] } }
  }
  const isOfApiService = service ? service === cluster.memo(findApiService) : isUsualApiServiceIp(text)
  if (isOfApiService && port !== undefined) return { end: { ...API_SERVER, title: `${text} (${API_SERVER.title})` } }
  const ofNodes = [...cluster.nodes.flatMap(node => node.addresses), ...pods.flatMap(workload => workload.hostIPs)]
  return { end: { type: 'address', title: text, ip, isNode: !!ip && ofNodes.some(isSameAddress(ip)) } }
}

export const formatLabels = (labels: Labels): string =>
  Array.from(labels, ([key, value]) => `${key}=${value}`).join(',')

const isSamePort = (a: ContainerPort, b: ContainerPort): boolean =>
  a.name === b.name && a.port === b.port && a.protocol === b.protocol

/** The port of the pods for a port of their Service, or what is known of it. Other ports are those of the pods. */
function serviceTarget(
  { ports, incomplete }: Service,
  pods: PodEndpoint,
  { protocol, port }: Pick<Required<Connection>, 'protocol' | 'port'>,
): number | string {
  const entry = ports.find(servicePort => servicePort.port === port && servicePort.protocol === protocol)
  if (!entry) return incomplete ? '' : port
  const targetPort = entry.targetPort ?? port
  if (typeof targetPort === 'number') return targetPort
  return (
    pods.ports.find(containerPort => containerPort.name === targetPort && containerPort.protocol === protocol)?.port ??
    targetPort
  )
}
