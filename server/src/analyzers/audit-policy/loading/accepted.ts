import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { isUncertain } from '../evaluate/answer.ts'
import type { AuditPolicy, AuditRule } from '../model.ts'
import { load } from './load.ts'
import { validateFile } from './validate-file.ts'

/** Without rules that depend on template values, which could match anything. */
export function acceptedPolicy(object: KubernetesObject, version: Minor): AuditPolicy | undefined {
  if (!load(object.document, object, version).ok) return undefined
  const { policy } = validateFile(object, version)
  return { ...policy, rules: policy.rules.filter(rule => !isOpen(rule)) }
}

export const isOpen = (rule: AuditRule): boolean => isUncertain(rule) || hasPlaceholder(rule.level)
