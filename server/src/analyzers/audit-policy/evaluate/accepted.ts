import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { AuditPolicy, AuditRule } from '../model/model.ts'
import { validateAuditPolicyFile } from '../validate/validate-file.ts'
import { hasTemplatedConditions } from './answer.ts'
import { loadAuditPolicyDocument } from './load.ts'

/**
 * Reads the policy, or returns undefined if kube-apiserver rejects it. Drops templated rules, which could match
 * anything.
 */
export function readAcceptedAuditPolicy(object: KubernetesObject, version: Minor): AuditPolicy | undefined {
  if (!loadAuditPolicyDocument(object.document, object, version).ok) return undefined
  const { policy } = validateAuditPolicyFile(object, version)
  return { ...policy, rules: policy.rules.filter(rule => !isTemplatedAuditRule(rule)) }
}

export const isTemplatedAuditRule = (rule: AuditRule): boolean =>
  hasTemplatedConditions(rule) || hasPlaceholder(rule.level)
