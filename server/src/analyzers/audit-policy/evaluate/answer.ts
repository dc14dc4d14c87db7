import type { Minor } from '../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { IF_FILLED_IN, type Truth } from '../../contract/truth.ts'
import type { AuditRule } from '../model/model.ts'
import { auditRuleMatches, CONDITIONS, type ConditionName, type RuleCondition } from './conditions.ts'

/**
 * Checks whether a rule matches a request. The result is conditional if it depends on template values or unreadable
 * text.
 */
export function evaluateAuditRule(rule: AuditRule, request: RequestAttributes, version: Minor): Truth {
  if (rule.incomplete) return IF_FILLED_IN
  if (auditRuleMatches(rule, request, version)) return true
  return CONDITIONS.some(condition => evaluateAuditCondition(condition, rule, request, version) === false)
    ? false
    : IF_FILLED_IN
}

/**
 * Checks one condition of a rule. A match on a literal value is certain, even if the list also has templated values.
 */
export function evaluateAuditCondition(
  condition: RuleCondition,
  rule: AuditRule,
  request: RequestAttributes,
  version: Minor,
): Truth {
  if (condition.holds(rule, request, version)) return true
  if (cannotHold(condition.name, request)) return false
  return listConditionValues(rule, condition.name).some(hasPlaceholder) ? IF_FILLED_IN : false
}

/** No value could make the condition match: there is no user, or the condition is for the other kind of request. */
function cannotHold(name: ConditionName, request: RequestAttributes): boolean {
  if (name === 'users' || name === 'userGroups') return request.user === undefined
  return isScopeMismatch(name, request)
}

/** A condition on resources for a non-resource request, or the other way round. */
export function isScopeMismatch(name: ConditionName, request: RequestAttributes): boolean {
  if (name === 'nonResourceURLs') return request.resourceRequest
  return (name === 'namespaces' || name === 'resources') && !request.resourceRequest
}

/** Every string of the rule that a condition compares. */
function listConditionValues(rule: AuditRule, name: ConditionName): readonly string[] {
  if (name !== 'resources') return rule[name]
  return rule.resources.flatMap(entry => [entry.group, ...entry.resources, ...entry.resourceNames])
}

/** Checks whether the rule's conditions are templated or partly unreadable. */
export function hasTemplatedConditions(rule: AuditRule): boolean {
  return rule.incomplete || CONDITIONS.some(({ name }) => listConditionValues(rule, name).some(hasPlaceholder))
}
