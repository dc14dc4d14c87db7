import { findResourceFault } from '../../../kubernetes/resource-fault.ts'
import { findResourceInGroup, isBuiltInGroup } from '../../../kubernetes/resources.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { correctItemFix } from '../../shared/lists.ts'
import { defineListCheck, type ResourceList, withoutSubresource } from '../access-lists.ts'
import { servedGroupsOfList } from '../dead-groups.ts'
import { type DeadPattern, diagnoseDeadPattern } from '../dead-pattern.ts'

export const deadResourcePatternCheck = defineListCheck({
  messages: {
    empty: 'An empty string is not a resource and {matches} nothing.',
    blank: '"{item}" {matches} nothing: the space is part of the name.',
    several: '"{item}" is one string and {matches} nothing. List each resource as a separate item.',
    everything: '"{item}" {matches} nothing. Use "*" for every resource and subresource.',
    subresources:
      '"{item}" {matches} nothing: RBAC has no wildcard for all subresources of one resource. List each one.',
    slash: '"{item}" {matches} nothing: a slash separates a resource from its subresource.',
    depth: '"{item}" {matches} nothing: use RESOURCE or RESOURCE/SUBRESOURCE. Object names belong in resourceNames.',
    star: '"{item}" {matches} nothing: "*" can only replace a whole resource name ({patterns}).',
    characters: '"{item}" {matches} nothing: resource names contain only lowercase letters, digits, "-" and ".".',
  },
  check({ resources, live, grants }, { report, version }) {
    for (const list of resources) {
      list.resources.forEach((item, index) => {
        // An item that could not be read is also empty.
        const dead =
          hasPlaceholder(item) || (item === '' && list.groups.length === 0)
            ? undefined
            : diagnoseDeadPattern(item, live)
        if (!dead) return
        const path = [...list.path, 'resources']
        if (grants && dead.why === 'depth' && list.groups.some(group => group !== '*' && !isBuiltInGroup(group))) return
        const instead = dead.why === 'subresources' ? subresourcesFor(list, index) : dead.instead
        const [fix] = correctItemFix({ path, items: list.resources }, index, instead)
        const fixes =
          fix && instead.some(replacement => canExist(list, replacement, version))
            ? [{ ...fix, preferred: !grants || isSafe(dead) }]
            : []
        // "nodes/metrics" also covers the paths below it.
        const isGranted =
          grants &&
          dead.why === 'depth' &&
          item.startsWith('nodes/') &&
          list.resources.includes(item.split('/', 2).join('/'))
        report(dead.why, atValue([...path, index]), { item }, { fixes, ...(isGranted && { severity: 'hint' }) })
      })
    }
  },
})

/**
 * Checks whether a suggested replacement can exist in the list's groups. For example, "namespaces/log" is not a fix for
 * "namespaces/log/extra".
 */
function canExist(list: ResourceList, item: string, version: Minor): boolean {
  const groups = servedGroupsOfList(list, version)
  return groups.length === 0 || groups.some(group => !findResourceFault(group, item, version))
}

/** Checks whether the fix only corrects spaces or separators, and adds no wildcard. */
const isSafe = ({ why, instead }: DeadPattern): boolean =>
  ['blank', 'several', 'slash'].includes(why) && !instead.some(word => word.includes('*'))

/** The resource's subresources that support a verb of the list. */
function subresourcesFor({ groups, resources, verbs }: ResourceList, index: number): string[] {
  const name = withoutSubresource(resources[index] ?? '')
  const resource = groups.map(group => findResourceInGroup(group, name)).find(apiResource => apiResource !== undefined)
  return [...(resource?.subresources.values() ?? [])]
    .filter(
      subresource =>
        !subresource.connect &&
        subresource.removed === undefined &&
        subresource.verbs.some(verb => verbs.includes(verb)),
    )
    .map(subresource => `${name}/${subresource.name}`)
}
