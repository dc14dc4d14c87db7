import type { KubernetesObject } from '../../../objects/object.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { effectivePolicyTypes } from './defaults.ts'
import { policyApiOf } from './kinds.ts'
import type { NetworkPolicy } from './model.ts'
import { readLatestNetworkPolicy } from './read.ts'

/**
 * Checks whether two versions of a policy omit policyTypes, and get different defaults. kube-apiserver stores the
 * default on creation (pkg/apis/networking/v1/defaults.go, 1.34), and kubectl apply and helm upgrade keep it. A key without
 * a value resets it.
 */
export function changesDefaultTypes(object: KubernetesObject, counterpart: KubernetesObject | undefined): boolean {
  if (!counterpart || !omitsTypes(object) || !omitsTypes(counterpart)) return false
  return hasEgressRules(object) !== hasEgressRules(counterpart)
}

/** Returns the policy as the cluster has it after an update from `counterpart`. */
export const withStoredTypes = (policy: NetworkPolicy, counterpart: KubernetesObject): NetworkPolicy => ({
  ...policy,
  policyTypes: effectivePolicyTypes(counterpart.memo(readLatestNetworkPolicy)),
})

const omitsTypes = (object: KubernetesObject): boolean =>
  policyApiOf(object) === 'kubernetes' &&
  !object.memo(readLatestNetworkPolicy).open &&
  createReader(object.root, []).struct('spec')?.keys().includes('policyTypes') === false

const hasEgressRules = (object: KubernetesObject): boolean => object.memo(readLatestNetworkPolicy).egress.length > 0
