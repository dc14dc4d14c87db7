import { findGroupAbsence, findGroupFault, nearestGroup } from '../../kubernetes/api-groups.ts'
import { isDns1123Subdomain } from '../../kubernetes/names.ts'
import { isBuiltInGroup } from '../../kubernetes/resources.ts'
import type { Minor } from '../../kubernetes/version.ts'
import { describeRequestlessGroup } from '../../kubernetes/well-known.ts'
import type { FixPlan } from '../../yaml/change.ts'
import type { AccessLists, ResourceList } from './access-lists.ts'

/** A string in the place of an API group that no request can have, and the intended group. */
interface DeadGroup<List extends ResourceList = ResourceList> {
  list: List
  index: number
  group: string
  why: 'versioned' | 'unknown' | 'pattern' | 'without-resources'
  suggestion: string | undefined
  /** Whether the list also has the intended group. */
  isListed: boolean
}

export const findDeadGroups = <List extends ResourceList>({ resources }: AccessLists<List>): DeadGroup<List>[] =>
  resources.flatMap(list => {
    const listed = new Set(list.groups)
    return list.groups.flatMap((group, index) => {
      const fault = faultOf(group, list.resources)
      const isListed = listed.has('*') || (fault?.suggestion !== undefined && listed.has(fault.suggestion))
      return fault ? [{ list, index, group, isListed, ...fault }] : []
    })
  })

/** The groups that have resources in this minor version, as far as is known. */
export const servedGroupsOfList = (
  { groups, resources }: Pick<ResourceList, 'groups' | 'resources'>,
  minor: Minor,
): string[] => groups.filter(group => !faultOf(group, resources) && !findGroupAbsence(group, minor))

/** Returns the suggested corrections for the list's invalid API groups. */
export const suggestIntendedGroups = ({ groups, resources }: Pick<ResourceList, 'groups' | 'resources'>): string[] =>
  groups.flatMap(group => faultOf(group, resources)?.suggestion ?? [])

/**
 * Explains why no request can have this API group, such as "apps/v1", and suggests the intended group. Returns
 * undefined if the group may exist. "" is the core group.
 */
function faultOf(group: string, resources: readonly string[]): Pick<DeadGroup, 'why' | 'suggestion'> | undefined {
  if (group === '' || group === '*') return undefined
  if (describeRequestlessGroup(group) !== undefined) return { why: 'without-resources', suggestion: undefined }
  if (isDns1123Subdomain(group)) {
    const fault = findGroupFault(group, resources)
    return fault && { why: fault.fault, suggestion: refineGroupSuggestion(group, fault.suggestion) }
  }
  if (group.includes('*')) return { why: 'pattern', suggestion: undefined }
  const suggestion = refineGroupSuggestion(group, nearestGroup(group, resources))
  return { why: group.includes('/') ? 'versioned' : 'unknown', suggestion }
}

/**
 * Filters a suggested third-party group, because a shared plural is weak evidence. The written name takes precedence:
 * "shop.example.com/v1" becomes "shop.example.com".
 */
function refineGroupSuggestion(group: string, suggestion: string | undefined): string | undefined {
  if (suggestion === undefined || isBuiltInGroup(suggestion)) return suggestion
  const base = group.split('/').find(part => part.includes('.') && isDns1123Subdomain(part))
  if (base !== undefined && base !== group) return base
  return group.includes(suggestion) || suggestion.startsWith(`${group}.`) ? suggestion : undefined
}

export function deadGroupFixes({ list, index, group, suggestion, isListed }: DeadGroup): FixPlan[] {
  const path = list.groupPath(index)
  if (isListed) return [{ title: `Remove "${group}" (no effect)`, preferred: true, changes: [{ op: 'remove', path }] }]
  if (suggestion === undefined) return []
  return [{ title: `Change to "${suggestion}"`, preferred: true, changes: [{ op: 'set', path, value: suggestion }] }]
}
