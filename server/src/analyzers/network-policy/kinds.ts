import type { KubernetesObject } from '../../objects/object.ts'

/** The APIs whose policies decide about connections. Each has its own reader, and its own meaning of a peer. */
export type PolicyApi = 'kubernetes' | 'admin' | 'cilium'

export const ADMIN_KINDS = {
  group: 'policy.networking.k8s.io',
  kinds: ['ClusterNetworkPolicy', 'AdminNetworkPolicy', 'BaselineAdminNetworkPolicy'],
}

export const CILIUM_KINDS = { group: 'cilium.io', kinds: ['CiliumNetworkPolicy', 'CiliumClusterwideNetworkPolicy'] }

/** For an object of this analyzer. */
export function apiOf({ apiVersion = '', kind = '' }: KubernetesObject): PolicyApi {
  if (ADMIN_KINDS.kinds.includes(kind)) return 'admin'
  return CILIUM_KINDS.kinds.includes(kind) && apiVersion.startsWith(`${CILIUM_KINDS.group}/`) ? 'cilium' : 'kubernetes'
}
