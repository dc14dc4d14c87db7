import { serviceAccountOf } from '../../../kubernetes/identities.ts'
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
import { groupSuggestion } from '../../access-lists/editor/group-hover.ts'
import { knownUsers, userGroupSuggestions } from '../../access-lists/editor/identity-words.ts'
import { resourceHover } from '../../access-lists/editor/resource-hover.ts'
import { patternWords, resourceWords } from '../../access-lists/editor/resource-values.ts'
import { urlSuggestions } from '../../access-lists/editor/url-hover.ts'
import { verbSuggestion, verbsOf } from '../../access-lists/editor/verb-hover.ts'
import type { Editing, ValueSuggestion } from '../../editing.ts'
import { requestKind } from '../lint/verbs.ts'
import { POLICY_FORM } from '../lists.ts'
import type { AuditRule, GroupResources } from '../model.ts'
import { ruleOf } from './policy-of.ts'
import { type RuleField, type RulePlace, rulePlace } from './rule-field.ts'
import { identityHover, namespaceHover } from './value-hover.ts'

/** The values to offer at a place in the policy. */
export const values: Editing['values'] = (object, { path, mark }, { version }) => {
  const [field, index, ...rest] = path.slice(object.path.length)
  if (field !== 'rules' || typeof index !== 'number') return []
  const rule = ruleOf(object, index)
  const place = rule && rulePlace(rule, rest)
  return (place && SUGGESTIONS[place.field]?.(place, ownValues(object, mark), version)) ?? []
}

type Suggest = (place: RulePlace, policyValues: OwnValues, version: Minor) => ValueSuggestion[]

const SUGGESTIONS: Partial<Record<RuleField, Suggest>> = {
  users: (_, policyValues) => [
    ...identities(
      policyValues(rule => rule.users),
      'user',
      knownUsers(),
    ),
    ...knownUsers(),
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
  verbs: ({ rule }) => verbsOf(requestKind(rule)).map(verb => verbSuggestion(verb, requestKind(rule))),
  namespaces: (_, policyValues) =>
    [...policyValues(rule => rule.namespaces), 'kube-system', 'default', 'kube-public', 'kube-node-lease', ''].map(
      value => ({
        value,
        ...(value === '' && { detail: 'no namespace' }),
        documentation: () => namespaceHover(value),
      }),
    ),
  nonResourceURLs: (_, policyValues, version) =>
    urlSuggestions([...policyValues(rule => rule.nonResourceURLs), ...USUAL_URLS], version),
  group: (_, policyValues, version) =>
    groups(policyValues, version).map(group => groupSuggestion(group, version, POLICY_FORM)),
  resources: ({ entry }, _, version) => (entry ? resources(entry, version) : []),
  resourceNames: (_, policyValues) => plain(policyValues(rule => rule.resources.flatMap(entry => entry.resourceNames))),
}

const plain = (words: readonly string[]): ValueSuggestion[] => words.map(value => ({ value }))

const identities = (names: string[], sort: 'user' | 'group', known: readonly ValueSuggestion[] = []) =>
  names.map(
    value =>
      known.find(suggestion => suggestion.value === value) ?? {
        value,
        documentation: () => identityHover(value, sort),
      },
  )

const USUAL_URLS = ['/healthz*', '/livez*', '/readyz*', '/version', '/api*', '/apis*', '/openapi*', '/metrics', '*']

/** The service account group of each namespace in the policy. */
function accountGroups(policyValues: OwnValues): string[] {
  const accounts = policyValues(rule => rule.users).flatMap(user => serviceAccountOf(user)?.namespace ?? [])
  const namespaces = [...policyValues(rule => rule.namespaces), ...accounts, 'kube-system'].filter(
    name => !name.includes('*'),
  )
  return namespaces.map(namespace => `system:serviceaccounts:${namespace}`)
}

/** The core group, the policy's groups, those that the version serves, and well-known ones of other vendors. */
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
  return [...resourceWords(served, POLICY_FORM, version), ...patternWords(served, version)].map(word => ({
    ...word,
    documentation: () => resourceHover(word.value, [group], POLICY_FORM, version),
  }))
}

/** The values that the policy already has in a list of its rules. */
type OwnValues = (listOf: (rule: AuditRule) => string[]) => string[]

/** Without duplicates; `mark` is at the cursor. */
function ownValues(object: KubernetesObject, mark: string): OwnValues {
  const list = deref(nodeAt(object.root, ['rules']))
  const count = list?.type === 'sequence' ? list.items.length : 0
  const rules = Array.from({ length: count }, (_, index) => ruleOf(object, index)).filter(rule => rule !== undefined)
  return listOf => {
    const words = rules.flatMap(listOf).filter(word => word !== '' && !word.includes(mark) && !hasPlaceholder(word))
    return [...new Set(words)]
  }
}
