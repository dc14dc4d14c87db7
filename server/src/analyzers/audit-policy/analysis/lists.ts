import { isDns1123Subdomain } from '../../../kubernetes/names.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import {
  type AccessLists,
  createAccessLists,
  type Identity,
  type ListForm,
  type Repeatable,
  type ResourceList,
} from '../../access-lists/access-lists.ts'
import type { Suggestion } from '../../access-lists/identities.ts'
import { LIVE_PATTERN } from '../evaluate/conditions.ts'
import { ANY_GROUP_SINCE, type AuditPolicy, type AuditRule, type GroupResources } from '../model/model.ts'
import { correctIdentityFix } from './identity-fixes.ts'
import { auditGroupMoveFixes } from './resources/regroup.ts'
import { createRuleGroupsCache } from './resources/rule-groups.ts'

/** An entry in the `resources` of a rule. */
interface EntryResources extends ResourceList {
  rule: AuditRule
  entry: GroupResources
}

export const POLICY_FORM: ListForm = { live: LIVE_PATTERN, grants: false, anyGroupSince: ANY_GROUP_SINCE }

/** Adapts a policy's resources, users and groups for the lint checks that audit policies share with RBAC. */
export function accessListsOfAuditPolicy(policy: AuditPolicy, minor: Minor): AccessLists<EntryResources> {
  const { rules } = policy
  const groupsOf = createRuleGroupsCache(minor)
  const listOf = (rule: AuditRule, entry: GroupResources): EntryResources => ({
    rule,
    entry,
    path: entry.path,
    groups: rule.incomplete || !isGroup(entry.group) ? [] : [entry.group],
    isGroupGiven: entry.groupGiven,
    groupPath: () => [...entry.path, 'group'],
    resources: entry.resources,
    verbs: rule.verbs,
    moveTo: moves => auditGroupMoveFixes(groupsOf(rule), entry, moves),
  })
  const resources = rules.flatMap(rule => rule.resources.map(entry => listOf(rule, entry)))
  const identities = rules.flatMap(identitiesOf)
  return createAccessLists(
    { ...POLICY_FORM, resources, identities, repeatable: () => listRepeatableLists(policy) },
    minor,
  )
}

const identitiesOf = (rule: AuditRule): Identity[] =>
  (['users', 'userGroups'] as const).flatMap(list =>
    rule[list].flatMap((name, index) => {
      // audit/literal-wildcard reports names with a star.
      if (hasPlaceholder(name) || name.includes('*')) return []
      const changeTo = (suggestion: Suggestion, preferred: boolean) =>
        correctIdentityFix({ rule, list, index }, suggestion, preferred)
      return [{ path: [...rule.path, list, index], list, name, changeTo }]
    }),
  )

/** Yields every list in the policy that is checked for duplicates. */
function* listRepeatableLists(policy: AuditPolicy): Generator<Repeatable> {
  const { omitStages, path, incomplete } = policy
  yield { path: [...path, 'omitStages'], items: omitStages, incomplete }
  for (const rule of policy.rules) {
    const { resources, incomplete } = rule
    for (const list of RULE_LISTS) yield { path: [...rule.path, list], items: rule[list], incomplete }
    const entries = resources.length > 1 ? resources.map(signature) : []
    if (!incomplete) yield { path: [...rule.path, 'resources'], items: entries, of: 'entry', incomplete }
    const seen = new Set<string>()
    for (const [index, entry] of resources.entries()) {
      // A duplicate entry is reported as a whole, so its nested lists are skipped.
      const text = entries[index] ?? ''
      if (seen.has(text)) continue
      seen.add(text)
      for (const list of ENTRY_LISTS) yield { path: [...entry.path, list], items: entry[list], incomplete }
    }
  }
}

const RULE_LISTS = ['users', 'userGroups', 'verbs', 'namespaces', 'nonResourceURLs', 'omitStages'] as const
const ENTRY_LISTS = ['resources', 'resourceNames'] as const

/** Equal for entries that match the same requests. */
const signature = ({ group, resources, resourceNames }: GroupResources): string =>
  JSON.stringify([group, [...new Set(resources)].sort(), [...new Set(resourceNames)].sort()])

/** kube-apiserver rejects a policy with any other group. */
const isGroup = (group: string): boolean => group === '' || group === '*' || isDns1123Subdomain(group)
