import type { KubernetesObject } from '../../objects/object.ts'
import { keyName } from '../../yaml/key.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { plainItemLists } from '../../yaml/template/plain-items.ts'
import { isTemplatedAuditRule } from './loading/accepted.ts'
import type { AuditPolicy } from './model.ts'

/**
 * For each branch of a template, the policy with its first rules, as far as they are plain text. The first match decides, so
 * what these rules log is certain. What they do not match is unknown.
 */
export function readPlainPolicyBranches({ document, root }: KubernetesObject, policy: AuditPolicy): AuditPolicy[] {
  const entry = root.entries.findLast(({ key }) => keyName(key) === 'rules')
  const isReadable = document.problems.length === 0 && document.guessedFrom === undefined
  if (!entry || !document.template || !isReadable || policy.omitStages.some(hasPlaceholder)) return []
  return plainItemLists(document.text, entry).map(indexes => {
    const rules = indexes.flatMap(index => policy.rules[index] ?? [])
    const firstOpen = rules.findIndex(isTemplatedAuditRule)
    return { ...policy, rules: firstOpen < 0 ? rules : rules.slice(0, firstOpen), incomplete: false }
  })
}
