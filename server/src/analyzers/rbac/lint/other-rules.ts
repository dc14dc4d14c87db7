import { groupBy } from '../../../base/group-by.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import { folderOf, isInAnyChart, isOneRelease, releaseOf } from '../../../cluster/release.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { accountOf } from '../defaults.ts'
import { deployedIndex } from '../deployed-index.ts'
import { type IndexedRole, isRole, type PolicyRule } from '../model.ts'
import type { RbacContext } from '../rbac-context.ts'
import { indexedRbac, type RbacIndex } from '../rbac-index.ts'
import { nearestBindings } from './escalating-grants.ts'

/** The only service account of a role, if it has one, and the roles that this account has in all namespaces. */
function holderOf({ object, context, model }: RbacContext) {
  if (!isRole(model)) return { account: undefined, roles: [] }
  const index = deployedIndex(object, context)
  const [account, ...others] = new Set(
    nearestBindings(indexedRbac(object, model), index).flatMap(({ model }) =>
      model.subjects.map(one => accountOf(one, model)),
    ),
  )
  const bound = account === undefined || others.length > 0 ? [] : index.boundUser(account)
  const roles = bound.map(({ binding }) => (binding.namespace === '' ? index.roleOf(binding).role : undefined))
  return { account, roles }
}

const rulesOf = (role: IndexedRole | undefined): PolicyRule[] => role?.model.rules ?? []

/**
 * The rules that the role's service account has in all namespaces. If they grant what a faulty entry means, the entry does no
 * harm. Roles in other folders are left out, because they may be for another cluster.
 */
export function holderRules(target: RbacContext): PolicyRule[] {
  const isNear = ({ object }: IndexedRole) =>
    isOneRelease(object.uri, target.object.uri) || folderOf(object) === folderOf(target.object)
  return holderOf(target)
    .roles.filter(role => role && isNear(role))
    .flatMap(rulesOf)
}

/** For a Role, the same with the ClusterRoles of which it may be the limited alternative. */
export function clusterWideRules(target: RbacContext): PolicyRule[] {
  const { object, context, model } = target
  const { account, roles } = holderOf(target)
  const index = deployedIndex(object, context)
  const ofChart =
    isInAnyChart(object.uri) && (account === undefined || hasPlaceholder(account))
      ? (clusterRolesByRelease(index).get(releaseOf(object.uri)) ?? [])
      : []
  const namesake = hasPlaceholder(model.metadata.name) ? undefined : index.role('', model.metadata.name)
  return [namesake, ...roles, ...ofChart].flatMap(rulesOf)
}

const clusterRolesByRelease = memoizeByObject(({ roles }: RbacIndex) =>
  groupBy(
    roles.filter(({ model }) => model.kind === 'ClusterRole'),
    ({ object }) => releaseOf(object.uri),
  ),
)
