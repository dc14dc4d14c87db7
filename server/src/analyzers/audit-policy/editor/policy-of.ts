import type { KubernetesObject } from '../../../objects/object.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import type { AuditPolicy, AuditRule } from '../model.ts'
import { readAuditPolicy, readAuditRule } from '../read.ts'

/**
 * The policy as far as it is readable; partial if something may be missing. `most` limits it to the first rules: a rule
 * depends only on those before it.
 */
export const auditPolicyOfObject = (object: KubernetesObject, most?: number): AuditPolicy =>
  most === undefined ? object.memo(readRules) : readRules(object, most)

const readRules = ({ root, path, index, document }: KubernetesObject, most?: number): AuditPolicy =>
  readAuditPolicy(root, {
    path,
    document: index,
    kindLeftOut: false,
    complete: document.problems.length === 0,
    ...(most !== undefined && { most }),
  })

/** Reads one rule without the others. */
export function readAuditRuleAt({ root, path }: KubernetesObject, index: number): AuditRule | undefined {
  const node = nodeAt(root, ['rules', index])
  return node && readAuditRule(node, index, [...path, 'rules', index])
}
