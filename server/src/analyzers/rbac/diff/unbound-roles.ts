import type { ObjectChanges, Versions } from '../../../objects/changes.ts'
import { formatShortList, unquoted } from '../../shared/quoting.ts'
import { serializeRoleRule } from '../aggregate.ts'
import { findAggregationTarget } from '../default-roles.ts'
import type { IndexedRole } from '../model.ts'
import type { RbacIndex } from '../rbac-index.ts'
import type { Grant } from './grants.ts'

/**
 * Returns a note that lists changed roles without a binding, which a reviewer should still see. `grants` are from the
 * new version.
 */
export function noteUnboundRoles(
  { before, after }: Versions<RbacIndex>,
  grants: ReadonlyMap<string, Grant[]>,
  changes: ObjectChanges,
): string[] {
  const changedRoles = after.roles.filter(
    role =>
      role.model.rules.length > 0 &&
      changes.isChanged('after', role.object) &&
      effectOf(role) !== effectOf(before.role(role.namespace, role.model.metadata.name)),
  )
  if (changedRoles.length === 0) return []
  const grantedRuleLists = new Set([...grants.values()].flat().map(({ given }) => given.rules))
  const aggregatedRoles = new Set([...grantedRuleLists].flat().map(({ from }) => from))
  const titles = changedRoles
    .filter(
      role =>
        after.bindingsOf(role).length === 0 &&
        !grantedRuleLists.has(after.rulesOf(role)) &&
        !aggregatedRoles.has(role) &&
        !findAggregationTarget(role.model),
    )
    .map(({ title }) => title)
  if (titles.length === 0) return []
  return [`Changed, but no binding in these files grants it: ${formatShortList(titles, unquoted)}.`]
}

const effectOf = (role: IndexedRole | undefined): string | undefined =>
  role && [findAggregationTarget(role.model), role.model.rules.map(serializeRoleRule).sort()].join()
