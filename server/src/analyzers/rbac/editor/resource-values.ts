import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { truncate } from '../../../base/wording.ts'
import { findResourceInGroup, groupsServedAt, resourcesServedAt } from '../../../kubernetes/resources.ts'
import { type Minor, minorOfVersion } from '../../../kubernetes/version.ts'
import { virtualResources } from '../../../kubernetes/well-known.ts'
import { resourceHover } from '../../access-lists/editor/resource-hover.ts'
import {
  resourcePatternSuggestions,
  resourceSuggestions,
  type SuggestedValue,
} from '../../access-lists/editor/resource-values.ts'
import type { ValueSuggestion } from '../../contract/editing.ts'
import { ROLE_FORM } from '../analysis/lists.ts'
import type { AnyRole } from '../model/model.ts'
import { resolveBucketNames } from '../model/sdewan/names.ts'
import type { EditedRule } from './edited-rule.ts'

/**
 * Suggests values for a rule's `resources`, in this order: the resources of its API groups with their subresources,
 * known custom resources, virtual resources that only authorizers use, and wildcards.
 */
export function suggestRoleResources(editedRule: EditedRule): ValueSuggestion[] {
  const { rule, role, isWhole: isFinishedValue, context } = editedRule
  const { version } = context
  const ruleGroups = rule.apiGroups.filter(group => isFinishedValue(group) || group === '')
  const groups = ruleGroups.length === 0 || ruleGroups.includes('*') ? groupsServedAt(version) : ruleGroups
  const servedResources = groups
    .flatMap(group => resourcesServedAt(version, group))
    .filter(({ namespaced }) => namespaced || role.kind === 'ClusterRole')
  const suggestions: SuggestedValue[] = [
    ...resourceSuggestions(servedResources, ROLE_FORM, version),
    ...groups.flatMap(group => [...guardedIn(group, editedRule), ...grantedIn(group, editedRule)]),
    ...groups.flatMap(group => virtualIn(group, role, version)),
    ...resourcePatternSuggestions(servedResources, version),
  ]
  return suggestions.map(suggestion => ({
    ...suggestion,
    documentation: () => resourceHover(suggestion.value, rule.apiGroups, ROLE_FORM, version),
  }))
}

function guardedIn(group: string, { context }: EditedRule): SuggestedValue[] {
  const names = resolveBucketNames(context.bucketPermission)
  if (group !== names.group) return []
  return [
    ...names.resources.map(value => ({ value, detail: 'guarded by label permissions' })),
    ...names.unguarded.map(value => ({ value, detail: 'not guarded: the webhook is not called for it' })),
  ]
}

/** Resources of a group that other roles in the files grant. */
const grantedIn = (group: string, { index, isWhole }: EditedRule): SuggestedValue[] =>
  index.roles.flatMap(({ model, title }) =>
    model.rules
      .filter(({ apiGroups }) => apiGroups.length === 1 && apiGroups[0] === group)
      .flatMap(({ resources }) => resources.filter(resource => isWhole(resource) && !resource.includes('*')))
      .map(value => ({ value, detail: `in ${title}` })),
  )

/** Returns a group's virtual resources that have a fixed name. A Role only gets the namespaced resources. */
const virtualIn = (group: string, { kind }: AnyRole, version: Minor): SuggestedValue[] =>
  virtualResources
    .filter(resource => resource.group === group && !resource.resource.includes('<'))
    .filter(({ since }) => since === undefined || minorOfVersion(since) <= version)
    .filter(
      ({ resource }) => kind === 'ClusterRole' || findResourceInGroup(group, resource.split('/')[0] ?? '')?.namespaced,
    )
    .map(({ resource, what }) => ({ value: resource, detail: truncate(what, DISPLAY_LIMITS.valueLength) }))
