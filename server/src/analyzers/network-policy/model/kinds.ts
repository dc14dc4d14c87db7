import { ADMIN_KINDS, CILIUM_KINDS, hasKindInAnyCase } from '../../../cluster/network-policy-kinds.ts'
import type { KubernetesObject } from '../../../objects/object.ts'

/** The APIs whose policies decide about connections. Each has its own reader, and its own meaning of a peer. */
export type PolicyApi = 'kubernetes' | 'admin' | 'cilium'

/** Expects an object that this analyzer handles. Only the kind counts, because the group can be misspelled. */
export function policyApiOf({ kind = '' }: KubernetesObject): PolicyApi {
  if (hasKindInAnyCase(ADMIN_KINDS.kinds, kind)) return 'admin'
  return hasKindInAnyCase(CILIUM_KINDS.kinds, kind) ? 'cilium' : 'kubernetes'
}
