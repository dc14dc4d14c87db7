/**
 * Decides whether a pod is in Istio's mesh. This mirrors the selectors of the injection webhook, `injectRequired`, and the
 * default enablement selectors of the CNI agent.
 */

import { memoizeByObject } from '../../../../base/memoize.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { MESH_ROOT_NAMESPACE } from '../../../../cluster/network-policy-kinds.ts'
import { readPodSpec } from '../../../../cluster/read-pod-storage.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { createReader } from '../../../../objects/struct-reader.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { isInAmbientMesh, MODE_LABEL } from '../ambient-mesh.ts'
import { type Endpoint, formatNamespaceOfPod, type PodEndpoint } from '../endpoint.ts'

/** A gateway enforces AuthorizationPolicies like a sidecar, but no PeerAuthentication. */
export type MeshProxy = 'sidecar' | 'gateway' | 'ztunnel' | 'none'

export interface UnknownEnrollment {
  /** "namespace shop". Pods with the same subject are either all in the mesh, or all outside of it. */
  subject: string
  /** The file that would have to show it. */
  missing: 'namespace label' | 'pod label' | 'value' | 'workload'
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
  // The gateways there have a proxy without injection.
  if (!workload && pod.namespace === MESH_ROOT_NAMESPACE) return { subject: pod.title, missing: 'workload' }
  const isLeftOut = isInjected === false || (labels.get(MODE_LABEL) ?? namespaceLabels.get(MODE_LABEL)) === 'none'
  if (isLeftOut || (isFromLiveCluster && !pod.isNamespaceUnknown)) return 'none'
  return { subject: pod.namespace === '' ? pod.title : formatNamespaceOfPod(pod), missing: 'namespace label' }
}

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
const SIDECAR_PORTS = [15020, 15021, 15090]

const readPorts = (pod: Endpoint, key: string): number[] | undefined => {
  const text = readPodAnnotations(pod).get(`traffic.sidecar.istio.io/${key}`)
  return text === undefined || text.trim() === '*' ? undefined : (text.match(/\d+/g) ?? []).map(Number)
}

/** Whether the traffic to a port of the pod bypasses its sidecar. */
export const bypassesInbound = (pod: PodEndpoint, port: number): boolean =>
  [...SIDECAR_PORTS, ...(readPorts(pod, 'excludeInboundPorts') ?? [])].includes(port) ||
  readPorts(pod, 'includeInboundPorts')?.includes(port) === false

export const bypassesOutbound = (pod: Endpoint, port: number): boolean =>
  readPorts(pod, 'excludeOutboundPorts')?.includes(port) === true

/** The ports that the annotations of both ends name. */
export const listAnnotatedPorts = (from: Endpoint, to: PodEndpoint): number[] => [
  ...(readPorts(from, 'excludeOutboundPorts') ?? []),
  ...['excludeInboundPorts', 'includeInboundPorts'].flatMap(key => readPorts(to, key) ?? []),
]

export const listTrafficAnnotations = (pod: Endpoint): [string, string][] =>
  [...readPodAnnotations(pod)].filter(([key]) => key === POD_LABEL || key.startsWith('traffic.sidecar.istio.io/'))
