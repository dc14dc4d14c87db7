import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { areInOneFile } from '../../contract/context.ts'
import { getDeployedRbacIndex } from '../evaluate/deployed-index.ts'
import { toLocatedObject } from '../evaluate/rbac-index.ts'
import { userOfAccountSubject } from '../model/defaults.ts'
import { type IndexedRole, isRoleModel, type PolicyRule } from '../model/model.ts'
import { findNearestBindings } from './escalation/escalating-grants.ts'
import type { RbacContext } from './rbac-context.ts'

/**
 * If the role is bound to exactly one service account, returns that account's cluster-wide roles. Its other bindings
 * yield undefined.
 */
function holderRoles({ object, context, model }: RbacContext): (IndexedRole | undefined)[] {
  if (!isRoleModel(model)) return []
  const index = getDeployedRbacIndex(object, context)
  const [account, ...otherAccounts] = new Set(
    findNearestBindings(toLocatedObject(object, model), index).flatMap(({ model }) =>
      model.subjects.map(subject => userOfAccountSubject(subject, model)),
    ),
  )
  const accountBindings = account === undefined || otherAccounts.length > 0 ? [] : index.boundUser(account)
  return accountBindings.map(({ binding }) => (binding.namespace === '' ? index.roleOf(binding).role : undefined))
}

const rulesOf = (role: IndexedRole | undefined): PolicyRule[] => role?.model.rules ?? []

/**
 * The rules that the role's service account has in all namespaces. If they grant what a faulty entry means, the entry does no
 * harm. Roles of other targets are left out, because they may be for another cluster.
 */
export function listRulesOfRoleHolder(context: RbacContext): PolicyRule[] {
  const { areTogether = areInOneFile } = context.context
  return holderRoles(context)
    .filter(role => role && areTogether(context.object, role.object))
    .flatMap(rulesOf)
}

/**
 * Returns the cluster-wide rules of a Role's service account, and the rules of the ClusterRole with the same name. The
 * Role may be that ClusterRole's namespaced variant.
 */
export function listClusterWideRules(rbacContext: RbacContext): PolicyRule[] {
  const { object, context, model } = rbacContext
  const { name } = model.metadata
  const sameNameClusterRole = hasPlaceholder(name) ? undefined : getDeployedRbacIndex(object, context).role('', name)
  return [sameNameClusterRole, ...holderRoles(rbacContext)].flatMap(rulesOf)
}
