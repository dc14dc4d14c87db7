import type { KubernetesObject } from '../../../objects/object.ts'
import { keyName } from '../../../yaml/key.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { plainItemLists } from '../../../yaml/template/plain-items.ts'
import type { AuditPolicy } from '../model/model.ts'
import { isTemplatedAuditRule } from './accepted.ts'

/**
 * Returns a policy for each branch of a template, cut off before the first templated rule. The first match decides, so
 * the outcome is certain for requests that these rules match, and unknown for all others.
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
