import type { FixPlan } from '../../../yaml/change.ts'
import { atValue, type Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { suggestGroupForPattern } from '../../access-lists/identities.ts'
import { defineRule } from '../../contract/rule.ts'
import { correctIdentityFix } from '../analysis/identity-fixes.ts'
import { describeRuleWithoutCondition } from '../analysis/without-condition.ts'
import type { AuditPolicy, AuditRule } from '../model/model.ts'

/** What the entries of each list are compared with. */
const COMPARED = {
  users: 'user',
  userGroups: 'group',
  namespaces: 'namespace',
  resourceNames: 'name',
}
type ListName = keyof typeof COMPARED

export default defineRule<AuditPolicy>()({
  id: 'audit/literal-wildcard',
  severity: 'warning',
  docs: {
    finds: 'A wildcard in a list that does not support wildcards.',
    why: 'The lists "users", userGroups, "namespaces" and resourceNames do not support wildcards. For example, "kube-*" is compared literally, so it does not match kube-system. If every entry of a list contains a wildcard, the list matches nothing. To match all values, leave out the list instead of writing "*".',
    exceptions: ['The "*" is in "resources" or nonResourceURLs. These two lists support wildcards.'],
    fixes:
      'If the entry is just "*", the quick fix removes the whole list. If the entry is a pattern for nodes or service accounts, the quick fix uses the equivalent group. For example, the user "system:node:*" becomes the group system:nodes.',
    bad: auditPolicyExample(
      `level: None
users: ["system:serviceaccount:kube-system:*"]`,
      'level: Metadata',
    ),
    good: auditPolicyExample(
      `level: None
userGroups: ["system:serviceaccounts:kube-system"]`,
      'level: Metadata',
    ),
  },
  messages: {
    all: '"*" is not a wildcard here, so no {what} matches. To match every {what}, remove "{list}".',
    pattern: '"{entry}" matches no {what}: wildcards are not supported here.',
    group: '"{entry}" matches no {what}: wildcards are not supported here. Use the group {group}.',
  },
  check(policy, { report }) {
    for (const { rule, list, owner, items } of listsWithStars(policy)) {
      items.forEach((entry, index) => {
        if (!hasStar(entry)) return
        const path = [...owner.path, list]
        const group = isIdentity(list) && entry !== '*' ? suggestGroupForPattern(entry) : undefined
        const message = chooseMessage(entry, group)
        const data = { entry, list, what: COMPARED[list], group: group ?? '' }
        report(message, atValue([...path, index]), data, {
          fixes: [
            ...(entry === '*' ? [withoutList(rule, list, path, items.length === 1)] : []),
            ...(group && isIdentity(list)
              ? correctIdentityFix({ rule, list, index }, { list: 'userGroups', name: group }, true)
              : []),
          ],
        })
      })
    }
  },
})

function chooseMessage(entry: string, suggestedGroup: string | undefined) {
  if (entry === '*') return 'all'
  return suggestedGroup ? 'group' : 'pattern'
}

const isIdentity = (list: ListName): list is 'users' | 'userGroups' => list === 'users' || list === 'userGroups'

interface ComparedList {
  rule: AuditRule
  list: ListName
  owner: { path: Path }
  items: readonly string[]
}

const LISTS = ['users', 'userGroups', 'namespaces'] as const

function* listsWithStars({ rules }: AuditPolicy): Generator<ComparedList> {
  for (const rule of rules) {
    for (const list of LISTS) if (rule[list].some(hasStar)) yield { rule, list, owner: rule, items: rule[list] }
    for (const entry of rule.resources) {
      const items = entry.resourceNames
      if (items.some(hasStar)) yield { rule, list: 'resourceNames', owner: entry, items }
    }
  }
}

const hasStar = (entry: string): boolean => entry.includes('*') && !hasPlaceholder(entry)

function withoutList(rule: AuditRule, list: ListName, path: Path, isAlone: boolean): FixPlan {
  const { matches, isSuggested } = describeRuleWithoutCondition(rule, list)
  const title = `Remove "${list}" (the rule then matches ${matches})`
  return { title, preferred: isAlone && isSuggested, changes: [{ op: 'remove', path }] }
}
