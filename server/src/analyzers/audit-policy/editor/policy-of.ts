import type { KubernetesObject } from '../../../objects/object.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import type { AuditPolicy, AuditRule } from '../model/model.ts'
import { readAuditPolicy, readAuditRule } from '../model/read.ts'

/**
 * Reads as much of the policy as possible, even from an invalid file. `most` limits the number of rules read, which is
 * safe because a rule depends only on earlier rules.
 */
export const auditPolicyOfObject = (object: KubernetesObject, maxRules?: number): AuditPolicy =>
  maxRules === undefined ? object.memo(readRules) : readRules(object, maxRules)

const readRules = ({ root, path, index, document }: KubernetesObject, maxRules?: number): AuditPolicy =>
  readAuditPolicy(root, {
    path,
    document: index,
    kindLeftOut: false,
    complete: document.problems.length === 0,
    ...(maxRules !== undefined && { most: maxRules }),
  })

/** Reads one rule without the others. */
export function readAuditRuleAt({ root, path }: KubernetesObject, index: number): AuditRule | undefined {
  const node = nodeAt(root, ['rules', index])
  return node && readAuditRule(node, index, [...path, 'rules', index])
}
