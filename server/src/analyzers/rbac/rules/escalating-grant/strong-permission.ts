import { memoizeByObject, once } from '../../../../base/memoize.ts'
import { capitalize } from '../../../../base/wording.ts'
import { atValue } from '../../../../yaml/path.ts'
import { displayText, PLACEHOLDER } from '../../../../yaml/placeholder.ts'
import { defineCheck, type RuleContext } from '../../../rule.ts'
import type { EffectiveRule } from '../../aggregate.ts'
import { findAggregationTarget } from '../../default-roles.ts'
import { getDeployedRbacIndex } from '../../deployed-index.ts'
import {
  createWorstGrantFinder,
  type EscalatingGrant,
  findGrantingBindings,
  isDangerousGrant,
  listBindingEscalations,
} from '../../lint/escalating-grants.ts'
import {
  canGrantEscalation,
  describePermission,
  type Escalating,
  findEscalations,
  hasEscalationTrait,
  type LimitToName,
} from '../../lint/escalations.ts'
import { createNameLimiter } from '../../lint/strong-targets.ts'
import { type AnyBinding, type AnyRole, isBindingModel, isRoleModel, ruleItemPath } from '../../model.ts'
import type { RbacContext } from '../../rbac-context.ts'
import { toLocatedObject } from '../../rbac-index.ts'

const messages = {
  unbound: '{anyone} with {permission} can {what}.',
  role: '{anyone} with {permission} can {what}. {binding} grants this to {subject}{stronger}.',
  binding: '{Subject} can {what}. This binding grants {role} {where}{stronger}.',
  aggregated: 'Anyone with {permission} can {what}. This role\'s label adds that to the default role "{target}".',
}

type Report = RuleContext<RbacContext, keyof typeof messages>['report']

export default defineCheck<RbacContext>()({
  messages,
  check(context, { report }) {
    if (isRoleModel(context.model)) checkRole(context, context.model, report)
    else if (isBindingModel(context.model)) checkBinding(context, context.model, report)
  },
})

/** Reports the role's most dangerous escalation, together with the binding or the aggregation label that grants it. */
function checkRole({ object, context }: RbacContext, model: AnyRole, report: Report): void {
  if (isReportedAtBindings(model)) return
  // The index is lazy: a check that never reads other files is not rerun when they change.
  const index = once(() => getDeployedRbacIndex(object, context))
  const role = toLocatedObject(object, model)
  const namespace = object.kind === 'Role' ? role.namespace : ''
  const limit: LimitToName = (row, name) => (row.target ? createNameLimiter(index())(row, name) : undefined)
  const permissions = findEscalations(model.rules, limit).filter(permission =>
    canGrantEscalation(namespace, permission.escalation),
  )
  if (permissions.length === 0) return
  const defaultRoleName = findAggregationTarget(model)
  const added = defaultRoleName && permissions.find(permission => exceeds(permission, defaultRoleName))
  if (added) {
    report('aggregated', atResource(added), { ...describeEscalation(added), target: defaultRoleName })
    return
  }
  const grantOf = createWorstGrantFinder(index())(findGrantingBindings(role, index()))
  const granted = permissions.map(permission => ({ ...permission, grant: grantOf(permission.escalation) }))
  const worstPermission =
    granted.find(({ grant }) => isDangerousGrant(grant)) ?? granted.find(({ grant }) => grant) ?? granted[0]
  if (!worstPermission || worstPermission.grant === 'reported') return
  // If the binding's kind is templated, the model has assumed the weaker kind, so the message omits the binding.
  const grant =
    isDangerousGrant(worstPermission.grant) || worstPermission.grant?.binding.object.kind !== PLACEHOLDER
      ? worstPermission.grant
      : undefined
  const related = grant && [
    { at: atValue([...grant.subject.path, 'name']), message: grant.binding.title, object: grant.binding.object },
  ]
  const anyone = namespace || grant?.binding.namespace ? 'In the namespace, anyone' : 'Anyone'
  const data = { anyone, ...describeEscalation(worstPermission), ...(grant && describeGrant(grant)) }
  const severity = isDangerousGrant(grant) ? 'warning' : 'information'
  report(grant ? 'role' : 'unbound', atResource(worstPermission), data, { severity, ...(related && { related }) })
}

/**
 * Reports an escalation at the binding, for default and aggregated roles, which have no rule in the files that could be
 * changed.
 */
function checkBinding({ object, context }: RbacContext, model: AnyBinding, report: Report): void {
  const index = getDeployedRbacIndex(object, context)
  const binding = toLocatedObject(object, model)
  const { role, rules } = index.roleOf(binding)
  if (role && !isReportedAtBindings(role.model)) return
  // Rules that are aggregated into a default role are reported at their source role.
  const permissions = role
    ? listBindingEscalations(binding, index)
    : escalatingInDefault(rules).filter(permission => canGrantEscalation(binding.namespace, permission.escalation))
  const grantOf = createWorstGrantFinder(index)([binding])
  const worstPermission = permissions.find(({ escalation }) => isDangerousGrant(grantOf(escalation))) ?? permissions[0]
  const grant = worstPermission && grantOf(worstPermission.escalation)
  if (!grant || grant === 'reported') return
  const { name, path } = model.roleRef
  const where = binding.namespace === '' ? 'in all namespaces' : 'in its namespace'
  const data = { ...describeGrant(grant), what: worstPermission.escalation.what, role: `"${name}"`, where }
  report('binding', atValue([...path, 'name']), data, { severity: grant.isDangerous ? 'warning' : 'information' })
}

const escalatingInDefault = memoizeByObject((rules: readonly EffectiveRule[]) =>
  findEscalations(rules.flatMap(({ rule, from }) => (from ? [] : rule))),
)

const isReportedAtBindings = (role: AnyRole): boolean =>
  role.kind === 'ClusterRole' && (role.aggregationRule !== undefined || role.metadata.name === 'cluster-admin')

/**
 * Checks whether an aggregated escalation makes a default role stronger than intended. Cluster-scoped escalations do
 * not count for "edit" and "admin", which are meant for RoleBindings.
 */
const exceeds = ({ escalation }: Escalating, defaultRoleName: string): boolean =>
  defaultRoleName === 'view' || !(hasEscalationTrait(escalation, 'edit') || hasEscalationTrait(escalation, 'cluster'))

const atResource = ({ rule, resource }: Escalating) =>
  atValue(ruleItemPath(rule, 'resources', rule.resources.indexOf(resource)))

const describeEscalation = (permission: Escalating) => ({
  permission: describePermission(permission),
  what: permission.escalation.what,
})

const describeNamed = (kind: string, name: string): string =>
  displayText(name === PLACEHOLDER ? `a ${kind}` : `${kind} ${name}`)

const describeGrant = ({ binding, subject, stronger }: EscalatingGrant) => ({
  binding: capitalize(describeNamed(binding.model.kind, binding.model.metadata.name)),
  subject: describeNamed(subject.kind, subject.name),
  Subject: capitalize(describeNamed(subject.kind, subject.name)),
  stronger: stronger ? `, which leads to the cluster-wide permissions of ${stronger}` : '',
})
