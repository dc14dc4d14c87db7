import { memoize } from '../../base/memoize.ts'
import { findGroupAbsence } from '../../kubernetes/api-groups.ts'
import { findResourceFault, type ResourceFault } from '../../kubernetes/resource-fault.ts'
import { findResourceInGroup } from '../../kubernetes/resources.ts'
import type { Minor } from '../../kubernetes/version.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { type AccessLists, type ResourceList, withoutSubresource } from './access-lists.ts'
import { servedGroupsOfList, suggestIntendedGroups } from './dead-groups.ts'

/** An item of `resources` that no group of its list has, and why. */
export interface FaultyItem<List extends ResourceList = ResourceList, Fault = ResourceFault> {
  list: List
  index: number
  item: string
  fault: Fault
}

type ResourceFaultType = ResourceFault['fault']

/** The precedence of faults if an item fails in several groups. The fault closest to the written text comes first. */
const FAULT_PRECEDENCE: readonly ResourceFaultType[] = [
  'word',
  'subresource',
  'not-served',
  'wrong-group',
  'unknown',
  'upper-case',
]

/**
 * Finds the `resources` entries that none of their list's API groups has. Invalid groups and patterns have their own
 * checks. If no listed group exists, entries are checked against the suggested group, so that all mistakes are reported
 * at once.
 */
export function findFaultyResources<List extends ResourceList>(
  { resources, live: validSyntax }: AccessLists<List>,
  minor: Minor,
): FaultyItem<List>[] {
  const faultFinderForGroup = memoize((group: string) =>
    memoize((item: string) => findResourceFault(group, item, minor)),
  )
  return resources.flatMap(list => {
    const servedGroups = servedGroupsOfList(list, minor)
    const faultFinders = (servedGroups.length > 0 ? servedGroups : suggestIntendedGroups(list)).map(faultFinderForGroup)
    if (faultFinders.length === 0) return []
    return list.resources.flatMap((item, index) => {
      if (hasPlaceholder(item) || !validSyntax.test(item) || list.reported?.has(withoutSubresource(item))) return []
      const fault = isOfRemovedGroup(list, item, minor) ? undefined : faultOf(item, faultFinders)
      const isCausedByInvalidGroup = servedGroups.length === 0 && fault?.fault === 'wrong-group'
      return fault && !isCausedByInvalidGroup ? [{ list, index, item, fault }] : []
    })
  })
}

/** Returns the item's fault with the highest precedence, or undefined if any of the groups has the item. */
function faultOf(item: string, groups: readonly ((item: string) => ResourceFault | undefined)[]) {
  let worst: ResourceFault | undefined
  for (const faultIn of groups) {
    const fault = faultIn(item)
    if (!fault) return undefined
    if (!worst || FAULT_PRECEDENCE.indexOf(fault.fault) < FAULT_PRECEDENCE.indexOf(worst.fault)) worst = fault
  }
  return worst
}

/** Whether a group of the list that is no longer served had the resource. */
export const isOfRemovedGroup = ({ groups }: Pick<ResourceList, 'groups'>, item: string, minor: Minor): boolean =>
  groups.some(group => findGroupAbsence(group, minor) && findResourceInGroup(group, withoutSubresource(item)))

type ItemsOf<List extends ResourceList, K extends ResourceFaultType> = [
  FaultyItem<List, Extract<ResourceFault, { fault: K }>>,
  ...FaultyItem<List, Extract<ResourceFault, { fault: K }>>[],
]

/** The items with one kind of mistake, grouped by list. */
export function groupFaultsByList<List extends ResourceList, K extends ResourceFaultType>(
  items: readonly FaultyItem<List>[],
  cause: K,
): ItemsOf<List, K>[] {
  const isOfCause = (item: FaultyItem<List>): item is ItemsOf<List, K>[0] => item.fault.fault === cause
  const lists: ItemsOf<List, K>[] = []
  for (const item of items.filter(isOfCause)) {
    const last = lists.at(-1)
    if (last && last[0].list === item.list) last.push(item)
    else lists.push([item])
  }
  return lists
}

/** When a resource that a version does not serve existed, and its replacement in words or "". */
export interface UnservedTime {
  when: 'gone' | 'comes'
  minor: Minor
  instead: string
}

export function describeUnservedTime(
  { served, resource }: Extract<ResourceFault, { fault: 'not-served' }>,
  minor: Minor,
): UnservedTime {
  if (served.introduced > minor) return { when: 'comes', minor: served.introduced, instead: '' }
  const instead = served === resource ? (resource.replacedBy?.text ?? '') : ''
  return { when: 'gone', minor: served.removed ?? minor, instead }
}
