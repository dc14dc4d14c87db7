import { findGroupAbsence } from '../../../kubernetes/api-groups.ts'
import { findResourceFault } from '../../../kubernetes/resource-fault.ts'
import { findCurrentGroup } from '../../../kubernetes/resource-home.ts'
import type { GroupResource } from '../../../kubernetes/resource-table.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { AccessLists } from '../../access-lists/access-lists.ts'
import { servedGroupsOfList } from '../../access-lists/dead-groups.ts'
import { isOfRemovedGroup } from '../../access-lists/faulty-items.ts'
import type { AnyRole } from '../model/model.ts'
import type { RuleOfRole, RuleResources } from './resource-rules.ts'

/** An entry in `resources` whose group is not served in this minor version, and which no other group of the rule has. */
export interface AbsentItem extends RuleOfRole {
  index: number
  item: string
  /** The group of the rule that is not served. */
  group: string
  /** The group and resource that serve it now; undefined if none does. */
  home: GroupResource | undefined
}

/**
 * Finds `resources` entries whose API group is not served in this version. Skips an entry if the role also grants it in
 * its new group, because such a role supports both old and new clusters.
 */
export function findAbsentResources(
  { resources, live: validItemPattern }: AccessLists<RuleResources>,
  minor: Minor,
): AbsentItem[] {
  return resources.flatMap(list => {
    const { role, rule } = list
    const unservedGroups = [...new Set(list.groups)].filter(group => findGroupAbsence(group, minor))
    const servedGroups = servedGroupsOfList(list, minor)
    if (unservedGroups.length === 0) return []
    return rule.resources.flatMap((item, index) => {
      if (hasPlaceholder(item) || !validItemPattern.test(item) || item.startsWith('*')) return []
      // Items that only the served groups could have are reported as faults of these groups.
      if (servedGroups.length > 0 && !isOfRemovedGroup(list, item, minor)) return []
      if (servedGroups.some(group => !findResourceFault(group, item, minor))) return []
      const moves = unservedGroups.map(group => ({ group, home: servedHome(group, item, minor) }))
      const { group, home: replacement } = moves.find(move => move.home) ?? moves[0] ?? { group: '', home: undefined }
      if (replacement && isListed(role, replacement)) return []
      return [{ role, rule, index, item, group, home: replacement }]
    })
  })
}

/**
 * Returns the group that now serves the item, including its subresource. A subresource such as "deployments/rollback"
 * may not have moved with its resource.
 */
function servedHome(group: string, item: string, minor: Minor): GroupResource | undefined {
  const home = findCurrentGroup(group, item, minor)
  return home && !findResourceFault(home.group, home.resource, minor) ? home : undefined
}

const isListed = ({ rules }: AnyRole, { group, resource }: GroupResource): boolean =>
  rules.some(({ apiGroups, resources }) => apiGroups.includes(group) && resources.includes(resource))
