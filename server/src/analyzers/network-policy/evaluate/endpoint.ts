import type { ConnectionRequest } from '../../../api/request.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { ContainerPort, Service, Workload } from '../../../cluster/workload.ts'
import type { IpAddress } from '../../../kubernetes/ip.ts'
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import { FILES_NAMESPACE, formatNamespacedName } from '../../../objects/applied-to.ts'
import type { Labels } from '../../../objects/selectors.ts'
import { formatLabelSet } from '../../../request/line/connection.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import type { Labeled } from './selector.ts'

/** An end of a connection with everything that is known about it. */
export type Endpoint = PodEndpoint | AddressEndpoint

/**
 * Where an end is, in Cilium's terms. "host" is the node of the pod at the other end, and "ingress" is Cilium's proxy
 * for routes.
 */
export type Location = 'pod' | 'host' | 'remote-node' | 'world' | 'ingress'

interface EndpointBase {
  /** How a request names a host or a cluster component that is not in the files: "kube-system/kube-dns". */
  requestName?: string
  /** The possible locations, if they are known more precisely than `locationsOfEndpoint` would infer. */
  locations?: readonly Location[]
  /** If set, assumptions about this end count as unknown facts, and the files of this cluster can add doubts; see doubts.ts. */
  doubtedIn?: ManifestIndex
  /** The HTTP request that the destination gets. Only `explain` sets it. */
  http?: ConnectionRequest['http']
}

export interface PodEndpoint extends Labeled, EndpointBase {
  type: 'pod'
  /** "shop/web", "shop/(app=web)". */
  title: string
  /** The name of the pod, workload or Service that a request names. Missing for pods that it selects by labels. */
  name?: string | undefined
  namespace: string
  namespaceLabels: Labels
  /** The namespace is unknown, so it may have more labels than `namespaceLabels`. */
  isNamespaceUnknown?: boolean
  /** `namespace` stands for one that no file has. A request can give its labels. */
  hasUnnamedNamespace?: boolean
  /** A template may add labels to its namespace. */
  isNamespaceIncomplete?: boolean
  /** No file has its namespace, which is assumed to have only the label with its name. */
  isNamespaceAssumed?: boolean
  /** `namespaceLabels` are those of a manifest, to which a command can add labels. */
  hasNamespaceManifest?: boolean
  /** It stands in for the cluster DNS, whose pods are assumed to listen on port 53. */
  isDnsPortAssumed?: boolean
  /** ipBlocks are compared with its unknown address. By default, they are assumed not to match. */
  mayMatchIpBlocks?: boolean
  ports: readonly ContainerPort[]
  /** False if its ports are unknown. */
  portsKnown: boolean
  /**
   * Set if the request names a Service port whose targetPort cannot be resolved to a number: the targetPort's name, or
   * "" if that is also unknown.
   */
  targetPort?: string | undefined
  podIPs: readonly IpAddress[]
  /** The Service's address, if the request names the pods by that address. */
  serviceIPs: readonly IpAddress[]
  hostIPs: readonly IpAddress[]
  hostNetwork: boolean
  /** Set if the endpoint is one specific pod, rather than any replica of a workload. */
  podName: string | undefined
  workload: Workload | undefined
  /** It represents the pods of all namespaces that neither the files nor a rule name. */
  representsOthers?: true
}

export interface AddressEndpoint extends EndpointBase {
  type: 'address'
  title: string
  /** undefined: the text is not an address. */
  ip: IpAddress | undefined
  /** The IP address is in no file, as for kube-apiserver or a DNS name. */
  unknown?: boolean
  /** The DNS name that the request gives for it; false if no name resolves to it. */
  hostName?: string | false
  /** The host is in a domain for private networks, such as .internal. */
  hasPrivateName?: boolean
  /** The files show that a node has this address. */
  isNode?: boolean
  isApiServer?: boolean
  /** The address or name is only an example of the internet. */
  isInternet?: boolean
  /** The request names a loopback address. An address that only represents a range never has this. */
  isLoopback?: boolean
}

export const isLoopback = (end: Endpoint): boolean => end.type === 'address' && end.isLoopback === true

/** A pod that has exactly these labels and ports. */
export const createPodEndpoint = (
  podFields: Pick<PodEndpoint, 'namespace' | 'namespaceLabels' | 'labels' | 'ports'>,
): PodEndpoint => ({
  type: 'pod',
  title: podFields.namespace === FILES_NAMESPACE ? 'the pods' : podFields.namespace,
  isNamespaceUnknown: podFields.namespace === FILES_NAMESPACE,
  portsKnown: true,
  podIPs: [],
  serviceIPs: [],
  hostIPs: [],
  hostNetwork: false,
  podName: undefined,
  workload: undefined,
  unknown: false,
  incomplete: false,
  ...podFields,
})

export const APP_NAME_LABEL = 'app.kubernetes.io/name'

/**
 * Gives pods a short title if they are only known by Kubernetes' recommended name label, as those of a remote chart
 * often are: "media/sonarr". Returns undefined for other labels.
 */
export function formatByNameLabel(namespace: string, labels: Labels): string | undefined {
  const name = labels.size === 1 ? labels.get(APP_NAME_LABEL) : undefined
  return name && displayText(formatNamespacedName(namespace, name))
}

/** Returns the labels of a namespace that a request only gives by its labels, as in "(team=web)/*". */
export function findLabelsOfUnnamedNamespace({
  hasUnnamedNamespace,
  namespaceLabels,
}: PodEndpoint): Record<string, string> | undefined {
  if (!hasUnnamedNamespace || namespaceLabels.size < 2) return undefined
  return Object.fromEntries([...namespaceLabels].filter(([key]) => key !== NAMESPACE_NAME_LABEL))
}

/** "namespace shop", "namespace (team=web)" */
export function formatNamespaceOfPod(pod: PodEndpoint): string {
  if (pod.namespace === FILES_NAMESPACE) return `the namespace of ${pod.title}`
  const labels = findLabelsOfUnnamedNamespace(pod)
  return `namespace ${labels ? formatLabelSet(labels) : displayText(pod.namespace)}`
}

export const labeledNamespaceOfPod = (pod: PodEndpoint): Labeled => ({
  title: formatNamespaceOfPod(pod),
  labels: pod.namespaceLabels,
  unknown: pod.isNamespaceUnknown ?? false,
  incomplete: pod.isNamespaceIncomplete ?? false,
})

export function addressesOfEndpoint(end: Endpoint): readonly IpAddress[] {
  if (end.type === 'address') return end.ip ? [end.ip] : []
  if (end.hostNetwork && end.podIPs.length === 0) return end.hostIPs
  return end.serviceIPs.length === 0 ? end.podIPs : [...end.podIPs, ...end.serviceIPs]
}

export const isSameAddress =
  (ip: IpAddress) =>
  (otherAddress: IpAddress): boolean =>
    ip.family === otherAddress.family && ip.value === otherAddress.value

export const listServicesOfPod = ({ namespace, labels }: PodEndpoint, cluster: ManifestIndex): Service[] =>
  cluster
    .servicesIn(namespace)
    .filter(({ selector }) => selector.size > 0 && [...selector].every(([key, value]) => labels.get(key) === value))
