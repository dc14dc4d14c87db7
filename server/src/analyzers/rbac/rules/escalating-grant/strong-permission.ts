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

function checkRole({ object, context }: RbacContext, model: AnyRole, report: Report): void {
  if (isReportedAtBindings(model)) return
  // A role that does not read the other files is not checked again when they change.
  const index = once(() => getDeployedRbacIndex(object, context))
  const role = toLocatedObject(object, model)
  const namespace = object.kind === 'Role' ? role.namespace : ''
  const limit: LimitToName = (row, name) => (row.target ? createNameLimiter(index())(row, name) : undefined)
  const permissions = findEscalations(model.rules, limit).filter(permission =>
    canGrantEscalation(namespace, permission.escalation),
  )
  if (permissions.length === 0) return
  const requestTarget = findAggregationTarget(model)
  const added = requestTarget && permissions.find(permission => exceeds(permission, requestTarget))
  if (added) {
    report('aggregated', atResource(added), { ...describeEscalation(added), target: requestTarget })
    return
  }
  const grantOf = createWorstGrantFinder(index())(findGrantingBindings(role, index()))
  const granted = permissions.map(permission => ({ ...permission, grant: grantOf(permission.escalation) }))
  const worstPermission =
    granted.find(({ grant }) => isDangerousGrant(grant)) ?? granted.find(({ grant }) => grant) ?? granted[0]
  if (!worstPermission || worstPermission.grant === 'reported') return
  // If a template chooses the kind of the binding, the model only has the weaker one.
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

/** Default and aggregated roles have no rule in the files that could be changed, so the binding has the problem. */
function checkBinding({ object, context }: RbacContext, model: AnyBinding, report: Report): void {
  const index = getDeployedRbacIndex(object, context)
  const binding = toLocatedObject(object, model)
  const { role, rules } = index.roleOf(binding)
  if (role && !isReportedAtBindings(role.model)) return
  // What the files add to a default role is reported where they add it.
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

/** "edit" and "admin" are meant for RoleBindings, which grant nothing that is cluster-scoped. */
const exceeds = ({ escalation }: Escalating, requestTarget: string): boolean =>
  requestTarget === 'view' || !(hasEscalationTrait(escalation, 'edit') || hasEscalationTrait(escalation, 'cluster'))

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
