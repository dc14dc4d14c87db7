import {
  groupsServedAt,
  isBuiltInGroup,
  knownGroups,
  resourcesNamed,
  servedResourcesNamed,
} from '../../../kubernetes/resources.ts'
import { apiGroupSuggestion } from '../../access-lists/editor/group-hover.ts'
import { urlSuggestions } from '../../access-lists/editor/url-hover.ts'
import { verbSuggestion } from '../../access-lists/editor/verb-hover.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { ValueSuggestion } from '../../contract/editing.ts'
import { ROLE_FORM } from '../analysis/lists.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { RBAC_GROUP } from '../model/names.ts'
import { bucketResources, resolveBucketNames } from '../model/sdewan/names.ts'
import { DEFAULT_ROLES } from './binding-values.ts'
import type { EditedRule } from './edited-rule.ts'
import { suggestRoleResources } from './resource-values.ts'
import { formatSpecialVerb, listSupportedVerbs, requestKindOfRoleRule } from './verbs-for.ts'

/** Suggests values for an item in one of a rule's lists. */
export function suggestRoleRuleValues(list: string, editedRule: EditedRule): ValueSuggestion[] {
  const { rule, isWhole: isFinishedValue, context } = editedRule
  switch (list) {
    case 'verbs':
      return listSupportedVerbs(rule, isFinishedValue, context.version).map(verb =>
        verbSuggestion(verb, requestKindOfRoleRule(rule), formatSpecialVerb(verb)),
      )
    case 'apiGroups':
      return groupValues(editedRule)
    case 'resources':
      return suggestRoleResources(editedRule)
    case 'resourceNames':
      return resourceNameValues(editedRule)
    case 'nonResourceURLs':
      return urlSuggestions(['/metrics', '/healthz', '/healthz/*'], context.version)
    default:
      return []
  }
}

/**
 * Suggests API groups, in this order: groups that contain the rule's resources, the core group, groups used in this
 * role and in other roles, groups that the version serves, "*", and known third-party groups.
 */
function groupValues({ rule, role, index, isWhole: isFinishedValue, context }: EditedRule): ValueSuggestion[] {
  const { version } = context
  const ruleResourcesByGroup = resourcesByGroup(rule.resources.filter(isFinishedValue), context)
  const roleGroups = role.rules.flatMap(({ apiGroups }) => apiGroups.filter(isFinishedValue))
  const otherRoleGroups = index.roles.flatMap(({ model }) => model.rules.flatMap(({ apiGroups }) => apiGroups))
  const concreteOtherGroups = otherRoleGroups.filter(group => isFinishedValue(group) && group !== '*')
  const thirdPartyGroups = knownGroups.filter(group => !isBuiltInGroup(group))
  return [
    ...ruleResourcesByGroup.keys(),
    '',
    ...roleGroups,
    ...concreteOtherGroups,
    ...groupsServedAt(version),
    '*',
    ...thirdPartyGroups,
  ].map(group => apiGroupSuggestion(group, version, ROLE_FORM, ruleResourcesByGroup.get(group)))
}

/** Maps each API group to the given resources that it contains. */
function resourcesByGroup(
  resources: readonly string[],
  { version, bucketPermission }: CheckContext,
): Map<string, string[]> {
  const names = resolveBucketNames(bucketPermission)
  const webhookResources = new Set(bucketResources(names))
  const groups = new Map<string, string[]>()
  for (const item of new Set(resources)) {
    const [plural = ''] = item.split('/')
    const servedResources = servedResourcesNamed(plural, version)
    const matchingResources = servedResources.length > 0 ? servedResources : resourcesNamed(plural)
    const owningGroups = [
      ...matchingResources.map(({ group }) => group),
      ...(webhookResources.has(plural) ? [names.group] : []),
    ]
    for (const group of owningGroups) groups.set(group, [...(groups.get(group) ?? []), item])
  }
  return groups
}

/** Names of objects in the files, if the rule is for their kind, and names in other rules of the role. */
function resourceNameValues({ rule, role, index, isWhole: isFinishedValue, context }: EditedRule): ValueSuggestion[] {
  const groups = new Set(rule.apiGroups)
  const resources = new Set(rule.resources)
  const isCoveredByRule = ([group, resource]: (typeof NAMED)[number]) => groups.has(group) && resources.has(resource)
  const objectNames = NAMED.filter(isCoveredByRule).flatMap(([, , valuesOf]) => valuesOf(index))
  const namespaces =
    rule.resources.includes('namespaces') && rule.apiGroups.includes('')
      ? [...(context.deployed?.().cluster.namespaces.keys() ?? [])].map(value => ({ value }))
      : []
  const roleResourceNames = role.rules.flatMap(({ resourceNames }) => resourceNames).map(value => ({ value }))
  return [...objectNames, ...namespaces, ...roleResourceNames].filter(({ value }) => isFinishedValue(value))
}

const rolesOf =
  (kind: 'Role' | 'ClusterRole') =>
  ({ roles }: RbacIndex): ValueSuggestion[] =>
    roles
      .filter(({ model }) => model.kind === kind)
      .map(({ model, title }) => ({ value: model.metadata.name, detail: title }))

const clusterRoles = (index: RbacIndex): ValueSuggestion[] => [...rolesOf('ClusterRole')(index), ...DEFAULT_ROLES]

const accounts = ({ serviceAccounts }: RbacIndex): ValueSuggestion[] =>
  serviceAccounts.map(({ model, title }) => ({ value: model.metadata.name, detail: title }))

const subjectsOf =
  (kind: 'User' | 'Group') =>
  ({ bindings }: RbacIndex): ValueSuggestion[] =>
    bindings.flatMap(({ model, title }) =>
      model.subjects.filter(subject => subject.kind === kind).map(({ name }) => ({ value: name, detail: title })),
    )

const NAMED: readonly (readonly [group: string, resource: string, (index: RbacIndex) => ValueSuggestion[]])[] = [
  [RBAC_GROUP, 'roles', rolesOf('Role')],
  [RBAC_GROUP, 'clusterroles', clusterRoles],
  ['', 'serviceaccounts', accounts],
  ['', 'serviceaccounts/token', accounts],
  ['', 'users', subjectsOf('User')],
  ['', 'groups', subjectsOf('Group')],
]
