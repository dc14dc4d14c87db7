/** Rules with one verb, and one resource or URL. */

import type { GrantedRule } from '../../../api/request.ts'
import { isBuiltInGroup, resourceIn, resourcesNamed } from '../../../kubernetes/resources.ts'
import { virtualResource } from '../../../kubernetes/well-known.ts'
import { normalizeRequest, type RequestAttributes } from '../../../request/normalize.ts'
import { plainName } from '../../access-lists/access-lists.ts'
import { breakDown, EVERY_NAME } from '../evaluate/escalation.ts'
import { combined, ruleAllows } from '../evaluate/match.ts'
import { isClusterScoped, ownNamespaceVerbs } from '../lint/cluster-scoped.ts'
import { roleRuleCovers } from '../lint/covers.ts'
import { EVERYBODY } from '../lint/escalating-grants.ts'
import { canGrant, escalatingIn, matchRows } from '../lint/escalations.ts'
import { limitToName } from '../lint/strong-targets.ts'
import { type PolicyRule, toPolicyRule } from '../model.ts'
import type { RbacIndex } from '../rbac-index.ts'

/** What a rule grants in a namespace ("" for all), and none of the others does. */
export const uncoveredParts = (rule: PolicyRule, namespace: string, others: readonly PolicyRule[]): GrantedRule[] =>
  breakDown(withoutRepeatedEntries(rule), normalizeRequest({ verb: '', user: '', resource: '*' }))
    .filter(permission => {
      const request = rule.resourceNames.length > 0 ? permission : { ...permission, name: EVERY_NAME }
      return !others.some(otherRule => ruleAllows(otherRule, request) === true)
    })
    .map(permission => singleRule(permission, rule.resourceNames.length > 0))
    .filter(grantedRule => canBeAsked(toPolicyRule(grantedRule), namespace))

const withoutRepeatedEntries = (rule: PolicyRule): GrantedRule => ({
  verbs: [...new Set(rule.verbs)],
  apiGroups: [...new Set(rule.apiGroups)],
  resources: [...new Set(rule.resources)],
  resourceNames: [...new Set(rule.resourceNames)],
  nonResourceURLs: [...new Set(rule.nonResourceURLs)],
})

export function singleRule(request: RequestAttributes, isNamed: boolean): GrantedRule {
  const { verb, apiGroup, resource, subresource, name, path } = request
  if (!request.resourceRequest) return { nonResourceURLs: [path], verbs: [verb] }
  const resources = [combined(resource, subresource)]
  return { apiGroups: [apiGroup], resources, ...(isNamed && { resourceNames: [name] }), verbs: [verb] }
}

/** A RoleBinding grants no URLs and no nodes. A rule with several groups also names each resource in groups that lack it. */
function canBeAsked(rule: PolicyRule, namespace: string): boolean {
  const [[group = ''], [item], [verb = '']] = [rule.apiGroups, rule.resources, rule.verbs]
  if (item === undefined) return namespace === ''
  const isElsewhere =
    isBuiltInGroup(group) && resourcesNamed(plainName(item)).length > 0 && !resourceIn(group, plainName(item))
  if (isElsewhere && !virtualResource(group, item)) return false
  if (namespace === '' || !isClusterScoped(rule, item)) return true
  const verbs = ownNamespaceVerbs(verb === '*' ? { ...rule, verbs: ['bind'] } : rule, item)
  return verbs !== undefined && (verb === '*' || verbs.has(verb))
}

/** What it lets its holder do, if it is in the table of escalations. `holder`: "User alice". `held`: all its rules. */
export function dangerOf(
  single: GrantedRule,
  namespace: string,
  held: () => readonly PolicyRule[],
  index: RbacIndex,
  holder = '',
): string | undefined {
  const rule = toPolicyRule(single)
  const needsOthers = matchRows(rule).some(({ escalation }) => escalation.needs)
  const escalatingPermission = escalatingIn([rule, ...(needsOthers ? held() : [])], limitToName(index)).find(
    permission => permission.rule === rule && canGrant(namespace, permission.escalation),
  )
  return (
    escalatingPermission?.escalation.what ??
    (EVERYBODY.get(holder) === 'anonymous' ? 'do this without logging in' : undefined)
  )
}

/** The names for which some rules allow a permission that is for all names. */
export function namesAllowedBy(rules: readonly PolicyRule[], single: GrantedRule): string[] {
  const named =
    single.resources && !single.resourceNames ? rules.filter(({ resourceNames }) => resourceNames.length > 0) : []
  const covering = named.filter(rule => roleRuleCovers({ ...rule, resourceNames: [] }, toPolicyRule(single)))
  return [...new Set(covering.flatMap(({ resourceNames }) => resourceNames))]
}
