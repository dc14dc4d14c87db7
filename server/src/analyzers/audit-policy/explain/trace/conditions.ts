import { joinSubresource } from '../../../../kubernetes/resources.ts'
import { urlPatternMatches } from '../../../../kubernetes/url-patterns.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import type { Path } from '../../../../yaml/path.ts'
import { evaluateAuditCondition, isScopeMismatch } from '../../evaluate/answer.ts'
import {
  CONDITIONS,
  type ConditionName,
  resourceEntryMatches,
  resourcePatternMatches,
} from '../../evaluate/conditions.ts'
import type { AuditRule } from '../../model/model.ts'
import type { ConditionResult, FailureCause, Matched } from './condition-result.ts'
import { findResourcesFailure } from './resources-failure.ts'

/** The result of each condition of the rule, in the order of ruleMatches (checker.go). */
export function evaluateAuditConditions(
  rule: AuditRule,
  request: RequestAttributes,
  version: Minor,
): ConditionResult[] {
  return CONDITIONS.filter(condition => condition.given(rule)).map((condition): ConditionResult => {
    const { name } = condition
    const answer = evaluateAuditCondition(condition, rule, request, version)
    if (answer === true) return { condition: name, answer, ...matchOf(name, rule, request, version) }
    return { condition: name, answer, ...failureOf(name, rule, request, version) }
  })
}

type PlacedMatch = { at: Path; matched: Matched }

function matchOf(name: ConditionName, rule: AuditRule, request: RequestAttributes, version: Minor): PlacedMatch {
  if (name === 'resources') return resourceMatch(rule, request, version)
  const index = rule[name].findIndex(text => textMatches(name, text, request))
  return { at: [...rule.path, name, index], matched: { text: rule[name][index] ?? '' } }
}

function textMatches(name: Exclude<ConditionName, 'resources'>, text: string, request: RequestAttributes): boolean {
  if (name === 'userGroups') return request.groups.includes(text)
  if (name === 'nonResourceURLs') return urlPatternMatches(text, request.path)
  return text === getRequestValue(name, request)
}

/** Locates the `resources` entry and pattern that match the request. An entry with only a group has no pattern. */
function resourceMatch(rule: AuditRule, request: RequestAttributes, version: Minor): PlacedMatch {
  const { resource, subresource, name } = request
  const entry = rule.resources.find(resourceEntry => resourceEntryMatches(resourceEntry, request, version))
  if (entry === undefined) return { at: [...rule.path, 'resources'], matched: { text: '' } }
  const index = entry.resources.findIndex(pattern => resourcePatternMatches(pattern, resource, subresource))
  const matched = {
    entry,
    pattern: entry.resources[index],
    name: index >= 0 && entry.resourceNames.length > 0 ? name : undefined,
  }
  return { at: index < 0 ? entry.path : [...entry.path, 'resources', index], matched }
}

/**
 * Explains why a condition of the rule, such as `verbs`, does not match: the values that the rule lists (`wanted`) and
 * the request's value (`had`).
 */
function failureOf(
  name: ConditionName,
  rule: AuditRule,
  request: RequestAttributes,
  version: Minor,
): { at: Path; cause: FailureCause } {
  const at = [...rule.path, name]
  if (isScopeMismatch(name, request)) return { at, cause: scopeCause(request) }
  if (name === 'resources') return findResourcesFailure(rule, request, version)
  const listedValues = rule[name]
  if (name === 'userGroups' || name === 'users') {
    if (request.user === undefined) return { at, cause: { type: 'no-user', wanted: listedValues } }
    if (name === 'userGroups') return { at, cause: { type: 'none-listed', wanted: listedValues, had: request.groups } }
  }
  return { at, cause: { type: 'not-listed', wanted: listedValues, had: getRequestValue(name, request) } }
}

function scopeCause({ resourceRequest, resource, subresource, path }: RequestAttributes): FailureCause {
  if (resourceRequest) return { type: 'a-resource-request', had: joinSubresource(resource, subresource) }
  return { type: 'not-a-resource-request', had: path }
}

/** The value of the request that a condition compares. */
function getRequestValue(name: ConditionName, request: RequestAttributes): string {
  switch (name) {
    case 'users':
      return request.user ?? ''
    case 'verbs':
      return request.verb
    case 'namespaces':
      return request.namespace
    case 'nonResourceURLs':
      return request.path
    default:
      return ''
  }
}
