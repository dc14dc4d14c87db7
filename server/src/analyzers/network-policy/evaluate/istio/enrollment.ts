/**
 * Decides whether a pod is in Istio's mesh. This mirrors the selectors of the injection webhook, `injectRequired`, and the
 * default enablement selectors of the CNI agent.
 */

import { memoizeByObject } from '../../../../base/memoize.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { readPodSpec } from '../../../../cluster/read-pod-storage.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { createReader } from '../../../../objects/struct-reader.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { isInAmbientMesh, MODE_LABEL } from '../ambient-mesh.ts'
import { type Endpoint, formatNamespaceOfPod, listServicesOfPod, type PodEndpoint } from '../endpoint.ts'

/** A gateway enforces AuthorizationPolicies like a sidecar, but no PeerAuthentication. */
export type MeshProxy = 'sidecar' | 'gateway' | 'ztunnel' | 'none'

export interface UnknownEnrollment {
  /** "namespace shop". Pods with the same subject are either all in the mesh, or all outside of it. */
  subject: string
  /** The file that would have to show it. */
  missing: 'namespace label' | 'pod label' | 'value'
}

export const NAMESPACE_LABEL = 'istio-injection'
export const POD_LABEL = 'sidecar.istio.io/inject'
const REVISION_LABEL = 'istio.io/rev'

const NEVER_INJECTED = ['kube-system', 'kube-public', 'kube-node-lease', 'local-path-storage']

export function findProxy(pod: Endpoint, { isFromLiveCluster }: ManifestIndex): MeshProxy | UnknownEnrollment {
  if (pod.type === 'address' || pod.hostNetwork) return 'none'
  const { labels, namespaceLabels, workload } = pod
  const ownProxy = workload && findOwnProxy(workload)
  if (ownProxy) return ownProxy
  const values = [POD_LABEL, NAMESPACE_LABEL, MODE_LABEL].flatMap(key => [labels.get(key), namespaceLabels.get(key)])
  if (values.some(value => hasPlaceholder(value ?? ''))) return { subject: pod.title, missing: 'value' }
  const isInjected = findInjection(pod)
  // Istio ignored the annotation from October 2026 on (istio/istio#62065).
  const hasOnlyAnnotation = !labels.has(POD_LABEL) && readPodAnnotations(pod).get(POD_LABEL) === 'false'
  if (isInjected !== false && hasOnlyAnnotation && !isInAmbientMesh(pod))
    return { subject: pod.title, missing: 'pod label' }
  if (isInjected) return 'sidecar'
  if (isInAmbientMesh(pod)) return 'ztunnel'
  const isLeftOut = isInjected === false || (labels.get(MODE_LABEL) ?? namespaceLabels.get(MODE_LABEL)) === 'none'
  if (isLeftOut || (isFromLiveCluster && !pod.isNamespaceUnknown)) return 'none'
  return { subject: pod.namespace === '' ? pod.title : formatNamespaceOfPod(pod), missing: 'namespace label' }
}

export const GATEWAY_LABEL = 'gateway.networking.k8s.io/gateway-name'

/** Istio's charts and its controller create the pods of gateways, so the files rarely have them. */
export const mayBeGateway = (pod: Endpoint): boolean =>
  pod.type === 'pod' &&
  !pod.workload &&
  !pod.representsOthers &&
  /istio|gateway|ingress/.test([pod.namespace, pod.name, ...[...pod.labels].flat()].join())

/** Returns undefined if no label says so. A script may then label the namespace. */
function findInjection({ labels, namespace, namespaceLabels }: PodEndpoint): boolean | undefined {
  if (NEVER_INJECTED.includes(namespace) || labels.get(POD_LABEL) === 'false') return false
  if (namespaceLabels.has(NAMESPACE_LABEL)) return namespaceLabels.get(NAMESPACE_LABEL) === 'enabled'
  const hasRevision = namespaceLabels.has(REVISION_LABEL) || labels.has(REVISION_LABEL)
  return hasRevision || labels.get(POD_LABEL) === 'true' || undefined
}

/** Finds a proxy that the manifest already has. With the image "auto", a sidecar only customizes the injected one. */
const findOwnProxy = memoizeByObject((workload: Workload): MeshProxy | undefined => {
  const spec = readPodSpec(workload)
  const proxy = [...spec.structs('containers'), ...spec.structs('initContainers')].find(
    container => container.text('name') === 'istio-proxy',
  )
  if (!proxy) return undefined
  const isGateway = readAnnotations(workload).get('inject.istio.io/templates')?.includes('gateway')
  if (isGateway || proxy.texts('args').includes('router')) return 'gateway'
  return proxy.texts('args').includes('sidecar') ? 'sidecar' : undefined
})

const readAnnotations = memoizeByObject(({ object, podPath }: Workload) =>
  createReader(nodeAt(object.root, podPath), podPath).textMap('annotations'),
)

export const readPodAnnotations = (pod: Endpoint): ReadonlyMap<string, string> =>
  pod.type === 'pod' && pod.workload ? readAnnotations(pod.workload) : new Map()

/** The ports of a sidecar's own health checks and metrics. */
export const SIDECAR_PORTS = [15020, 15021, 15090]

export const listDeclaredSidecarPorts = ({ ports }: PodEndpoint): number[] =>
  SIDECAR_PORTS.filter(sidecarPort => ports.some(({ port }) => port === sidecarPort))

const TRAFFIC = 'traffic.sidecar.istio.io/'

const readPorts = (pod: Endpoint, key: string): number[] | undefined => {
  const text = readPodAnnotations(pod).get(TRAFFIC + key)
  return text === undefined || text.trim() === '*' ? undefined : (text.match(/\d+/g) ?? []).map(Number)
}

/** Whether the traffic to a port of the pod bypasses its sidecar. */
export const bypassesInbound = (pod: PodEndpoint, port: number): boolean =>
  [...SIDECAR_PORTS, ...(readPorts(pod, 'excludeInboundPorts') ?? [])].includes(port) ||
  readPorts(pod, 'includeInboundPorts')?.includes(port) === false

/** Whether a source's sidecar skips the traffic to this port of a pod. */
export function bypassesOutbound(from: Endpoint, to: PodEndpoint, port: number, cluster: ManifestIndex): boolean {
  const annotations = readPodAnnotations(from)
  return (
    annotations.get(`${TRAFFIC}includeOutboundIPRanges`) === '' ||
    annotations.get(`${TRAFFIC}excludeOutboundIPRanges`) === '0.0.0.0/0' ||
    listSkippedPodPorts(from, to, cluster).includes(port)
  )
}

/** The annotation has the port that the source dials, which is that of a Service. */
function listSkippedPodPorts(from: Endpoint, to: PodEndpoint, cluster: ManifestIndex): number[] {
  const excluded = readPorts(from, 'excludeOutboundPorts')
  return excluded ? toPodPorts(excluded, to, cluster) : []
}

export function toPodPorts(dialed: number[], to: PodEndpoint, cluster: ManifestIndex): number[] {
  const entries = listServicesOfPod(to, cluster).flatMap(({ ports, isHeadless }) => (isHeadless ? [] : ports))
  if (entries.length === 0) return dialed
  return entries
    .filter(({ port }) => dialed.includes(port))
    .flatMap(({ port, targetPort = port }) =>
      typeof targetPort === 'number' ? targetPort : (to.ports.find(({ name }) => name === targetPort)?.port ?? []),
    )
}

/** The ports of the destination that the annotations of both ends name. */
export const listAnnotatedPorts = (from: Endpoint, to: PodEndpoint, cluster: ManifestIndex): number[] => [
  ...listSkippedPodPorts(from, to, cluster),
  ...['excludeInboundPorts', 'includeInboundPorts'].flatMap(key => readPorts(to, key) ?? []),
]

export const listTrafficAnnotations = (pod: Endpoint): [string, string][] =>
  [...readPodAnnotations(pod)].filter(([key]) => key === POD_LABEL || key.startsWith(TRAFFIC))
