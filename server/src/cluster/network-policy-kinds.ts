/** The kinds of network policies that Whichrule evaluates. */
import type { KubernetesObject } from '../objects/object.ts'

export const ADMIN_KINDS = {
  group: 'policy.networking.k8s.io',
  kinds: ['ClusterNetworkPolicy', 'AdminNetworkPolicy', 'BaselineAdminNetworkPolicy'],
}

export const CILIUM_KINDS = { group: 'cilium.io', kinds: ['CiliumNetworkPolicy', 'CiliumClusterwideNetworkPolicy'] }

export const CLUSTER_WIDE_KINDS = [...ADMIN_KINDS.kinds, 'CiliumClusterwideNetworkPolicy']

export const NETWORK_POLICY_KINDS = ['NetworkPolicy', 'CiliumNetworkPolicy', ...CLUSTER_WIDE_KINDS]

export const MESH_KINDS = ['AuthorizationPolicy', 'PeerAuthentication']

/** The kinds that can decide a connection. */
export const CONNECTION_POLICY_KINDS = [...NETWORK_POLICY_KINDS, ...MESH_KINDS]

/** Other meshes have kinds with the same names. */
export const isMeshPolicy = ({ apiVersion = '', kind = '' }: KubernetesObject): boolean =>
  MESH_KINDS.includes(kind) && apiVersion.startsWith('security.istio.io/')

/** Istio's default for the namespace whose policies apply in all namespaces. */
export const MESH_ROOT_NAMESPACE = 'istio-system'

/** The versions whose fields are known, for the kinds that a CRD defines. New objects get the first one. */
export const API_VERSIONS = {
  ClusterNetworkPolicy: [`${ADMIN_KINDS.group}/v1alpha2`, `${ADMIN_KINDS.group}/v1beta1`],
  AdminNetworkPolicy: [`${ADMIN_KINDS.group}/v1alpha1`],
  BaselineAdminNetworkPolicy: [`${ADMIN_KINDS.group}/v1alpha1`],
  CiliumNetworkPolicy: [`${CILIUM_KINDS.group}/v2`],
  CiliumClusterwideNetworkPolicy: [`${CILIUM_KINDS.group}/v2`],
} as const

const versionsByKind = new Map<string, readonly string[]>(Object.entries(API_VERSIONS))

const VERSION = /^v\d+(?:(?:alpha|beta)\d+)?$/

/** A CRD is released apart from Kubernetes, so a cluster may serve such a version, with any fields. */
export function hasUnknownVersion({ apiVersion = '', kind = '' }: KubernetesObject): boolean {
  const [group, version = ''] = apiVersion.split('/')
  const knownVersions = versionsByKind.get(kind) ?? []
  const isOfItsGroup = knownVersions.some(known => known.startsWith(`${group}/`))
  return isOfItsGroup && VERSION.test(version) && !knownVersions.includes(apiVersion)
}

/** kubectl rejects a kind with a wrong capital. The object still counts as that kind, so that the mistake is reported. */
export const hasKindInAnyCase = (kinds: readonly string[], kind: string): boolean =>
  kinds.some(known => known.toLowerCase() === kind.toLowerCase())
