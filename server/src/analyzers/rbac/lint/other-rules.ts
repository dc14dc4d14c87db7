import { groupBy } from '../../../base/group-by.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import { folderOf, isInAnyChart, isOneRelease, releaseOf } from '../../../cluster/release.ts'
import { hasHole } from '../../../yaml/placeholder.ts'
import { accountOf } from '../defaults.ts'
import { indexAround } from '../deployed-index.ts'
import { isRole, type PlacedRole, type PolicyRule } from '../model.ts'
import type { RbacContext } from '../rbac-context.ts'
import { placedRbac, type RbacIndex } from '../rbac-index.ts'
import { nearestBindings } from './escalating-grants.ts'

const MOST = { bindings: 10, rules: 100 }

/** The only service account of a role, if it has one, and the roles that this account has in all namespaces. */
function holderOf({ object, context, model }: RbacContext) {
  if (!isRole(model)) return { account: undefined, roles: [] }
  const index = indexAround(object, context)
  const [account, ...others] = new Set(
    nearestBindings(placedRbac(object, model), index)
      .slice(0, MOST.bindings)
      .flatMap(({ model }) => model.subjects.slice(0, MOST.bindings).map(one => accountOf(one, model))),
  )
  const bound = account === undefined || others.length > 0 ? [] : index.boundUser(account)
  const roles = bound
    .slice(0, MOST.bindings)
    .map(({ binding }) => (binding.namespace === '' ? index.roleOf(binding).role : undefined))
  return { account, roles }
}

const rulesOf = (role: PlacedRole | undefined): PolicyRule[] => role?.model.rules.slice(0, MOST.rules) ?? []

/**
 * The rules that the role's service account has in all namespaces. If they grant what a faulty entry means, the entry does no
 * harm. Roles in other folders are left out, because they may be for another cluster.
 */
export function holderRules(review: RbacContext): PolicyRule[] {
  const isNear = ({ object }: PlacedRole) =>
    isOneRelease(object.uri, review.object.uri) || folderOf(object) === folderOf(review.object)
  return holderOf(review)
    .roles.filter(role => role && isNear(role))
    .flatMap(rulesOf)
}

/** For a Role, the same with the ClusterRoles of which it may be the limited alternative. */
export function clusterWideRules(review: RbacContext): PolicyRule[] {
  const { object, context, model } = review
  const { account, roles } = holderOf(review)
  const index = indexAround(object, context)
  const ofChart =
    isInAnyChart(object.uri) && (account === undefined || hasHole(account))
      ? (clusterRolesByRelease(index).get(releaseOf(object.uri)) ?? [])
      : []
  const namesake = hasHole(model.metadata.name) ? undefined : index.role('', model.metadata.name)
  return [namesake, ...roles, ...ofChart.slice(0, MOST.bindings)].flatMap(rulesOf)
}

const clusterRolesByRelease = memoizeByObject(({ roles }: RbacIndex) =>
  groupBy(
    roles.filter(({ model }) => model.kind === 'ClusterRole'),
    ({ object }) => releaseOf(object.uri),
  ),
)
