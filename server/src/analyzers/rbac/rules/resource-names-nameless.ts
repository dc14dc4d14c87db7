import { quotedOr } from '../../../base/wording.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import { hasOnlyPlainResources, NEVER_NAMED, RARELY_NAMED } from '../../access-lists/nameless-verbs.ts'
import { defineRule } from '../../contract/rule.ts'
import { grantsEveryName, roleRuleCovers } from '../analysis/covers.ts'
import { addRoleRule } from '../analysis/edit-rule.ts'
import { findNearestBindings } from '../analysis/escalation/escalating-grants.ts'
import { listRulesOfRoleHolder } from '../analysis/other-rules.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { listResourceRules, type RuleOfRole } from '../analysis/resource-rules.ts'
import { getDeployedRbacIndex } from '../evaluate/deployed-index.ts'
import { toLocatedObject } from '../evaluate/rbac-index.ts'
import { isRoleModel, type PolicyRule } from '../model/model.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/resource-names-nameless',
  severity: 'warning',
  docs: {
    finds: 'A rule that combines resourceNames with a verb whose requests have no object name, such as "create".',
    why: [
      'RBAC compares resourceNames with the object name in the request\'s URL. The URL of a create request has no name, because the name is in the body. Requests with deletecollection, list or watch have no name because they are for many objects. A rule with resourceNames does not allow these requests, even though "kubectl auth can-i create configmap/x" says yes.',
      'A list or watch request does match resourceNames if it has the field selector metadata.name=NAME. So the severity for these two verbs is hint, or information if the rule has no other verbs.',
      'The verb "create" does work with resourceNames when a server-side apply, which is a patch request, creates the object. So the severity is usually hint if the rule also has "patch". It stays warning if the rule has "update" but neither "list" nor "delete", which suggests a client that does not use server-side apply.',
      'The severity is also hint if a ClusterRole of the same service account allows create or deletecollection for every name.',
    ].join('\n\n'),
    exceptions: [
      'The verb is "create" on a subresource such as pods/exec. These requests have the object\'s name in their URL.',
      'Another rule of the same role allows the verb for every name.',
      'The verb is list or watch, the rule has both get and watch, and the role is bound to service accounts. Client libraries send the required field selector when they watch a single object.',
      'The list resourceNames contains "", which matches requests without a name.',
      'The rule only grants get and create in the API groups loki.grafana.com or tempo.grafana.com. The gateways of Loki and Tempo check both verbs with a name.',
    ],
    fixes:
      'The quick fix moves the verb to a separate rule without resourceNames. The role then grants more, so the fix is not applied automatically.',
    bad: roleExample([roleRuleExample('[""]', '[configmaps]', '[create, get]', '[leader]')]),
    good: roleExample([
      roleRuleExample('[""]', '[configmaps]', '[get]', '[leader]'),
      roleRuleExample('[""]', '[configmaps]', '[create]'),
    ]),
  },
  messages: {
    never:
      'A "{verb}" request is denied here: it has no object name for resourceNames to match. Move "{verb}" to a rule without resourceNames.',
    granted:
      'This "{verb}" is not limited to these names: a ClusterRole of the same service account allows every name.',
    apply:
      'With resourceNames, "create" works only for a server-side apply. A normal create has no object name and is denied.',
    rarely: 'With resourceNames, {verbs} is denied unless the request has the field selector metadata.name=NAME.',
  },
  check(context, { report, memo }) {
    for (const roleRule of listResourceRules(context).filter(isNamed)) {
      const { rule, role } = roleRule
      const open = (verb: string) => rule.verbs.includes(verb) && !grantsEveryName(role, rule, verb)
      for (const verb of NEVER_NAMED.filter(open)) {
        if (verb === 'create' && (!hasOnlyPlainResources(rule.resources) || isForGateway(rule))) continue
        const isApply = verb === 'create' && rule.verbs.includes('patch')
        // A client that updates does not use server-side apply, unless the rule just lists every verb.
        const isNeeded = rule.verbs.includes('update') && !rule.verbs.includes('list') && !rule.verbs.includes('delete')
        const unnamed = { ...rule, verbs: [verb], resourceNames: [] }
        const isGranted = memo(listRulesOfRoleHolder).some(otherRule => roleRuleCovers(otherRule, unnamed))
        const extra = {
          fixes: fixesFor(roleRule, [verb]),
          ...((isGranted || (isApply && !isNeeded)) && { severity: 'hint' as const }),
        }
        const deniedMessage = isApply ? 'apply' : 'never'
        report(isGranted ? 'granted' : deniedMessage, atVerb(rule, verb), { verb }, extra)
      }
      const [first, ...more] = RARELY_NAMED.filter(open)
      if (first === undefined || (open('watch') && rule.verbs.includes('get') && memo(isForServiceAccounts))) continue
      const severity = rule.verbs.length === more.length + 1 ? 'information' : 'hint'
      const verbs = [first, ...more]
      const data = { verbs: quotedOr(verbs) }
      report('rarely', atVerb(rule, first), data, { severity, fixes: fixesFor(roleRule, verbs) })
    }
  },
})

/**
 * Checks whether the role's nearest binding has only service accounts. Their client libraries watch a single object
 * with the field selector, unlike people who run "kubectl get".
 */
function isForServiceAccounts({ object, context, model }: RbacContext): boolean {
  const bindings = isRoleModel(model)
    ? findNearestBindings(toLocatedObject(object, model), getDeployedRbacIndex(object, context))
    : []
  return bindings[0]?.model.subjects.every(({ kind }) => kind === 'ServiceAccount') ?? false
}

/** The gateways of Loki and Tempo check "get" and "create" with a name, on resources that do not exist. */
const isForGateway = ({ apiGroups, verbs }: PolicyRule): boolean =>
  apiGroups.every(group => group === 'loki.grafana.com' || group === 'tempo.grafana.com') &&
  verbs.every(verb => verb === 'get' || verb === 'create')

const atVerb = ({ path, verbs }: PolicyRule, verb: string) => atValue([...path, 'verbs', verbs.indexOf(verb)])

const isNamed = ({ rule: { resourceNames, verbs } }: RuleOfRole): boolean =>
  resourceNames.length > 0 && !verbs.includes('*') && !resourceNames.some(name => name === '' || hasPlaceholder(name))

/** Returns the fix for verbs that resourceNames make ineffective, such as create: grant them without resourceNames. */
function fixesFor({ role, rule }: RuleOfRole, verbs: readonly string[]): FixPlan[] {
  const { apiGroups, resources, path } = rule
  if (verbs.length === rule.verbs.length)
    return [
      {
        title: 'Remove resourceNames (grants every name)',
        changes: [{ op: 'remove', path: [...path, 'resourceNames'] }],
      },
    ]
  const topLevelResources = resources.filter(item => !item.includes('/'))
  if (topLevelResources.length === 0) return []
  const removals = verbs.map(verb => ({ op: 'remove' as const, path: [...path, 'verbs', rule.verbs.indexOf(verb)] }))
  const value = { apiGroups, resources: topLevelResources, verbs: [...verbs] }
  const title = `Move ${verbs.join(' and ')} to a separate rule (grants every name)`
  return [{ title, changes: [...removals, addRoleRule(role, rule, value)] }]
}
