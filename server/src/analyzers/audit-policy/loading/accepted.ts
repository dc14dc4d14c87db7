import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { hasTemplatedConditions } from '../evaluate/answer.ts'
import type { AuditPolicy, AuditRule } from '../model.ts'
import { loadAuditPolicyDocument } from './load.ts'
import { validateAuditPolicyFile } from './validate-file.ts'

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
