import { memoizeByObject, once } from '../../../../base/memoize.ts'
import { capitalize } from '../../../../base/wording.ts'
import { atValue } from '../../../../yaml/path.ts'
import { displayText, PLACEHOLDER } from '../../../../yaml/placeholder.ts'
import { defineCheck, type RuleContext } from '../../../contract/rule.ts'
import {
  createWorstGrantFinder,
  type EscalatingGrant,
  findGrantingBindings,
  isDangerousGrant,
  listBindingEscalations,
} from '../../analysis/escalation/escalating-grants.ts'
import {
  canGrantEscalation,
  describePermission,
  type Escalating,
  findEscalations,
  hasEscalationTrait,
  type LimitToName,
} from '../../analysis/escalation/escalations.ts'
import { createNameLimiter } from '../../analysis/escalation/strong-targets.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import type { EffectiveRule } from '../../evaluate/aggregate.ts'
import { getDeployedRbacIndex } from '../../evaluate/deployed-index.ts'
import { toLocatedObject } from '../../evaluate/rbac-index.ts'
import { findAggregationTarget } from '../../model/default-roles.ts'
import { type AnyBinding, type AnyRole, isBindingModel, isRoleModel, ruleItemPath } from '../../model/model.ts'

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

/**
 * Reports the role's most dangerous escalation, together with the binding or the aggregation label that grants it. The others
 * are fallbacks, in case that a comment accepts that one.
 */
function checkRole({ object, context }: RbacContext, model: AnyRole, report: Report): void {
  if (isReportedAtBindings(model)) return
  // The index is lazy: a check that never reads other files is not rerun when they change.
  const index = once(() => getDeployedRbacIndex(object, context))
  const role = toLocatedObject(object, model)
  const namespace = object.kind === 'Role' ? role.namespace : ''
  const limitToName: LimitToName = (escalation, name) =>
    escalation.target ? createNameLimiter(index())(escalation, name) : undefined
  const permissions = findEscalations(model.rules, limitToName).filter(permission =>
    canGrantEscalation(namespace, permission.escalation),
  )
  if (permissions.length === 0) return
  const defaultRoleName = findAggregationTarget(model)
  const aggregated = defaultRoleName ? permissions.filter(permission => exceeds(permission, defaultRoleName)) : []
  for (const [i, permission] of aggregated.entries()) {
    const data = { ...describeEscalation(permission), target: defaultRoleName ?? '' }
    report('aggregated', atResource(permission), data, { isFallback: i > 0 })
  }
  const findWorstGrant = createWorstGrantFinder(index())(findGrantingBindings(role, index()))
  const worstFirst = permissions
    .filter(permission => !aggregated.includes(permission))
    .map(permission => ({ ...permission, grant: findWorstGrant(permission.escalation) }))
    .sort((a, b) => rankGrant(a.grant) - rankGrant(b.grant))
  for (const [i, { grant, ...permission }] of worstFirst.entries()) {
    // 'reported' means that another lint rule already warns about every bound subject.
    if (grant !== 'reported')
      reportPermission(permission, grant, { namespace, isFallback: aggregated.length + i > 0 }, report)
  }
}

function rankGrant(grant: EscalatingGrant | 'reported' | undefined): number {
  if (isDangerousGrant(grant)) return 0
  return grant ? 1 : 2
}

function reportPermission(
  permission: Escalating,
  worstGrant: EscalatingGrant | undefined,
  { namespace, isFallback }: { namespace: string; isFallback: boolean },
  report: Report,
): void {
  // If the binding's kind is templated, the model has assumed the weaker kind, so the message omits the binding.
  const grant = isDangerousGrant(worstGrant) || worstGrant?.binding.object.kind !== PLACEHOLDER ? worstGrant : undefined
  const related = grant && [
    { at: atValue([...grant.subject.path, 'name']), message: grant.binding.title, object: grant.binding.object },
  ]
  const anyone = namespace || grant?.binding.namespace ? 'In the namespace, anyone' : 'Anyone'
  const data = { anyone, ...describeEscalation(permission), ...(grant && describeGrant(grant)) }
  const severity = isDangerousGrant(grant) ? 'warning' : 'information'
  report(grant ? 'role' : 'unbound', atResource(permission), data, {
    severity,
    isFallback,
    ...(related && { related }),
  })
}

/**
 * Reports a binding that allows privilege escalation through a built-in role, such as "admin", or an aggregated
 * ClusterRole. These have no rule in the files that could be changed. `checkRole` reports all other roles.
 */
function checkBinding({ object, context }: RbacContext, model: AnyBinding, report: Report): void {
  const index = getDeployedRbacIndex(object, context)
  const binding = toLocatedObject(object, model)
  const { role: roleInFiles, rules } = index.roleOf(binding)
  if (roleInFiles && !isReportedAtBindings(roleInFiles.model)) return
  // A role that is not in the files is either built in, or unknown and without `rules`. Rules that are aggregated into
  // a built-in role are reported at their source role.
  const permissions = roleInFiles
    ? listBindingEscalations(binding, index)
    : findBuiltInEscalations(rules).filter(permission => canGrantEscalation(binding.namespace, permission.escalation))
  const findWorstGrant = createWorstGrantFinder(index)([binding])
  const worstPermission =
    permissions.find(({ escalation }) => isDangerousGrant(findWorstGrant(escalation))) ?? permissions[0]
  const grant = worstPermission && findWorstGrant(worstPermission.escalation)
  // 'reported' means that rbac/granted-to-everybody or rbac/default-service-account already warns about every subject.
  if (!grant || grant === 'reported') return
  const { name, path } = model.roleRef
  const where = binding.namespace === '' ? 'in all namespaces' : 'in its namespace'
  const data = { ...describeGrant(grant), what: worstPermission.escalation.what, role: `"${name}"`, where }
  report('binding', atValue([...path, 'name']), data, { severity: grant.isDangerous ? 'warning' : 'information' })
}

const findBuiltInEscalations = memoizeByObject((rules: readonly EffectiveRule[]) =>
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
