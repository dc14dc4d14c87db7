import { parseServiceAccountUser } from '../../../kubernetes/identities.ts'
import {
  groupsServedAt,
  isBuiltInGroup,
  knownGroups as knownApiGroups,
  resourcesServedAt,
} from '../../../kubernetes/resources.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { deref } from '../../../yaml/fields.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { apiGroupSuggestion } from '../../access-lists/editor/group-hover.ts'
import { userGroupSuggestions, userSuggestions } from '../../access-lists/editor/identity-words.ts'
import { resourceHover } from '../../access-lists/editor/resource-hover.ts'
import { resourcePatternSuggestions, resourceSuggestions } from '../../access-lists/editor/resource-values.ts'
import { urlSuggestions } from '../../access-lists/editor/url-hover.ts'
import { verbSuggestion, verbsOfRequestKind } from '../../access-lists/editor/verb-hover.ts'
import type { Editing, ValueSuggestion } from '../../contract/editing.ts'
import { POLICY_FORM } from '../analysis/lists.ts'
import { requestKindOfAuditRule } from '../analysis/verbs.ts'
import type { AuditRule, GroupResources } from '../model/model.ts'
import { readAuditRuleAt } from './policy-of.ts'
import { findAuditRulePlace, type RuleField, type RulePlace } from './rule-field.ts'
import { auditIdentityHover, auditNamespaceHover } from './value-hover.ts'

/** The values to offer at a place in the policy. */
export const suggestAuditPolicyValues: Editing['values'] = (object, { path, mark }, { version }) => {
  const [field, index, ...rest] = path.slice(object.path.length)
  if (field !== 'rules' || typeof index !== 'number') return []
  const rule = readAuditRuleAt(object, index)
  const place = rule && findAuditRulePlace(rule, rest)
  return (place && SUGGESTIONS[place.field]?.(place, ownValues(object, mark), version)) ?? []
}

type Suggest = (place: RulePlace, policyValues: OwnValues, version: Minor) => ValueSuggestion[]

const SUGGESTIONS: Partial<Record<RuleField, Suggest>> = {
  users: (_, policyValues) => [
    ...identities(
      policyValues(rule => rule.users),
      'user',
      userSuggestions(),
    ),
    ...userSuggestions(),
  ],
  userGroups: (_, policyValues) => [
    ...identities(
      policyValues(rule => rule.userGroups),
      'group',
      userGroupSuggestions(),
    ),
    ...userGroupSuggestions(),
    ...identities(accountGroups(policyValues), 'group'),
  ],
  verbs: ({ rule }) =>
    verbsOfRequestKind(requestKindOfAuditRule(rule)).map(verb => verbSuggestion(verb, requestKindOfAuditRule(rule))),
  namespaces: (_, policyValues) =>
    [...policyValues(rule => rule.namespaces), 'kube-system', 'default', 'kube-public', 'kube-node-lease', ''].map(
      value => ({
        value,
        ...(value === '' && { detail: 'no namespace' }),
        documentation: () => auditNamespaceHover(value),
      }),
    ),
  nonResourceURLs: (_, policyValues, version) =>
    urlSuggestions([...policyValues(rule => rule.nonResourceURLs), ...USUAL_URLS], version),
  group: (_, policyValues, version) =>
    groups(policyValues, version).map(group => apiGroupSuggestion(group, version, POLICY_FORM)),
  resources: ({ entry }, _, version) => (entry ? resources(entry, version) : []),
  resourceNames: (_, policyValues) => plain(policyValues(rule => rule.resources.flatMap(entry => entry.resourceNames))),
}

const plain = (words: readonly string[]): ValueSuggestion[] => words.map(value => ({ value }))

const identities = (names: string[], sort: 'user' | 'group', known: readonly ValueSuggestion[] = []) =>
  names.map(
    value =>
      known.find(suggestion => suggestion.value === value) ?? {
        value,
        documentation: () => auditIdentityHover(value, sort),
      },
  )

const USUAL_URLS = ['/healthz*', '/livez*', '/readyz*', '/version', '/api*', '/apis*', '/openapi*', '/metrics', '*']

/** The service account group of each namespace in the policy. */
function accountGroups(policyValues: OwnValues): string[] {
  const accounts = policyValues(rule => rule.users).flatMap(user => parseServiceAccountUser(user)?.namespace ?? [])
  const namespaces = [...policyValues(rule => rule.namespaces), ...accounts, 'kube-system'].filter(
    name => !name.includes('*'),
  )
  return namespaces.map(namespace => `system:serviceaccounts:${namespace}`)
}

/**
 * Lists API groups to suggest: the core group, groups already in the policy, groups served in this version, and
 * well-known third-party groups.
 */
const groups = (policyValues: OwnValues, version: Minor): string[] => [
  '',
  ...policyValues(rule => rule.resources.map(({ group }) => group)),
  ...groupsServedAt(version),
  ...(version >= POLICY_FORM.anyGroupSince ? ['*'] : []),
  ...knownApiGroups.filter(group => !isBuiltInGroup(group)),
]

function resources({ group }: GroupResources, version: Minor): ValueSuggestion[] {
  if (hasPlaceholder(group)) return []
  const served = resourcesServedAt(version, group)
  return [...resourceSuggestions(served, POLICY_FORM, version), ...resourcePatternSuggestions(served, version)].map(
    word => ({
      ...word,
      documentation: () => resourceHover(word.value, [group], POLICY_FORM, version),
    }),
  )
}

/** The values that the policy already has in a list of its rules. */
type OwnValues = (listOf: (rule: AuditRule) => string[]) => string[]

/**
 * Returns a function that collects the distinct values of a field across all rules. It skips the value being typed,
 * which contains the cursor marker `mark`.
 */
function ownValues(object: KubernetesObject, mark: string): OwnValues {
  const list = deref(nodeAt(object.root, ['rules']))
  const count = list?.type === 'sequence' ? list.items.length : 0
  const rules = Array.from({ length: count }, (_, index) => readAuditRuleAt(object, index)).filter(
    rule => rule !== undefined,
  )
  return listOf => {
    const words = rules.flatMap(listOf).filter(word => word !== '' && !word.includes(mark) && !hasPlaceholder(word))
    return [...new Set(words)]
  }
}
