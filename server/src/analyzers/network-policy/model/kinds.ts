import { ADMIN_KINDS, CILIUM_KINDS } from '../../../cluster/network-policy-kinds.ts'
import type { KubernetesObject } from '../../../objects/object.ts'

/** The APIs whose policies decide about connections. Each has its own reader, and its own meaning of a peer. */
export type PolicyApi = 'kubernetes' | 'admin' | 'cilium'

/** Expects an object that this analyzer handles. */
export function policyApiOf({ apiVersion = '', kind = '' }: KubernetesObject): PolicyApi {
  if (ADMIN_KINDS.kinds.includes(kind)) return 'admin'
  return CILIUM_KINDS.kinds.includes(kind) && apiVersion.startsWith(`${CILIUM_KINDS.group}/`) ? 'cilium' : 'kubernetes'
}
