import { joinSubresource } from '../../../kubernetes/resources.ts'
import { urlPatternMatches } from '../../../kubernetes/url-patterns.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { ANY_GROUP_SINCE, type AuditRule, type GroupResources } from '../model/model.ts'

/**
 * The conditions of a rule, as k8s.io/apiserver/pkg/audit/policy/checker.go tests them: exact, case-sensitive string
 * equality except for the few forms named here. An empty list sets no condition.
 */
export type ConditionName = 'users' | 'userGroups' | 'verbs' | 'namespaces' | 'resources' | 'nonResourceURLs'

export interface RuleCondition {
  name: ConditionName
  given(rule: AuditRule): boolean
  /** Also true if the rule does not have the condition. */
  holds(rule: AuditRule, request: RequestAttributes, version: Minor): boolean
}

/** In the order in which ruleMatches tries them. */
export const CONDITIONS: readonly RuleCondition[] = [
  { name: 'users', given: rule => rule.users.length > 0, holds: usersHold },
  { name: 'userGroups', given: rule => rule.userGroups.length > 0, holds: userGroupsHold },
  { name: 'verbs', given: rule => rule.verbs.length > 0, holds: verbsHold },
  { name: 'namespaces', given: rule => rule.namespaces.length > 0, holds: namespacesHold },
  { name: 'resources', given: rule => rule.resources.length > 0, holds: resourcesHold },
  { name: 'nonResourceURLs', given: isUrlRule, holds: nonResourceURLsHold },
]

/** Mirrors ruleMatches in checker.go. Templated values never match here; `evaluateAuditRule` accounts for them. */
export function auditRuleMatches(rule: AuditRule, request: RequestAttributes, version: Minor): boolean {
  return (
    senderMatches(rule, request) &&
    verbsHold(rule, request) &&
    namespacesHold(rule, request) &&
    resourcesHold(rule, request, version) &&
    nonResourceURLsHold(rule, request)
  )
}

type Identity = Pick<RequestAttributes, 'user' | 'groups'>

export const senderMatches = (rule: AuditRule, request: Identity): boolean =>
  usersHold(rule, request) && userGroupsHold(rule, request)

/** Checks whether the rule is limited to resource requests. */
export const isResourceRule = (rule: AuditRule): boolean => rule.namespaces.length > 0 || rule.resources.length > 0

/**
 * Checks whether the rule is limited to non-resource requests. If it also has namespaces or resources, its URLs are
 * ignored.
 */
export function isUrlRule(rule: AuditRule): boolean {
  return rule.nonResourceURLs.length > 0 && !isResourceRule(rule)
}

function usersHold(rule: AuditRule, request: Identity): boolean {
  return rule.users.length === 0 || (request.user !== undefined && rule.users.includes(request.user))
}

function userGroupsHold({ userGroups }: AuditRule, request: Identity): boolean {
  if (userGroups.length === 0) return true
  if (request.user === undefined) return false
  return hasCommonValue(userGroups, request.groups)
}

/** Checks whether the lists intersect. Uses a set for long lists to stay linear. */
function hasCommonValue(values: readonly string[], others: readonly string[]): boolean {
  if (Math.min(values.length, others.length) <= 8) return values.some(value => others.includes(value))
  const known = new Set(values)
  return others.some(value => known.has(value))
}

function verbsHold(rule: AuditRule, request: RequestAttributes): boolean {
  return rule.verbs.length === 0 || rule.verbs.includes(request.verb)
}

/** First half of ruleMatchesResource; requests without a namespace have "". */
function namespacesHold(rule: AuditRule, request: RequestAttributes): boolean {
  return rule.namespaces.length === 0 || (request.resourceRequest && rule.namespaces.includes(request.namespace))
}

/** Second half of ruleMatchesResource. */
function resourcesHold(rule: AuditRule, request: RequestAttributes, version: Minor): boolean {
  if (rule.resources.length === 0) return true
  return request.resourceRequest && rule.resources.some(entry => resourceEntryMatches(entry, request, version))
}

/** An entry without resources matches its whole group, and its resourceNames are ignored. */
export function resourceEntryMatches(entry: GroupResources, request: RequestAttributes, version: Minor): boolean {
  if (!apiGroupMatches(entry.group, request.apiGroup, version)) return false
  if (entry.resources.length === 0) return true
  if (!resourceNameMatches(entry, request.name)) return false
  return entry.resources.some(pattern => resourcePatternMatches(pattern, request.resource, request.subresource))
}

export function apiGroupMatches(group: string, apiGroup: string, version: Minor): boolean {
  return group === apiGroup || (group === '*' && version >= ANY_GROUP_SINCE)
}

export function resourceNameMatches(entry: GroupResources, name: string): boolean {
  return entry.resourceNames.length === 0 || entry.resourceNames.includes(name)
}

/**
 * Checks a resource against a pattern. The forms are "*", "pods", "pods/log", a wildcard resource with a fixed
 * subresource, and "pods/*", which also matches pods itself.
 */
export function resourcePatternMatches(pattern: string, resource: string, subresource: string): boolean {
  if (pattern === '*' || pattern === joinSubresource(resource, subresource)) return true
  if (subresource !== '' && pattern.startsWith('*/') && pattern.slice(2) === subresource) return true
  return pattern.endsWith('/*') && pattern.slice(0, -2) === resource
}

/** The patterns that can match. Everything else is compared literally with names, which have neither star nor slash. */
export const LIVE_PATTERN = /^(?:\*|(?:\*|[A-Za-z0-9._-]+)\/[A-Za-z0-9._-]+|[A-Za-z0-9._-]+(?:\/\*)?)$/

/** ruleMatchesNonResource */
function nonResourceURLsHold(rule: AuditRule, request: RequestAttributes): boolean {
  if (!isUrlRule(rule)) return true
  return !request.resourceRequest && rule.nonResourceURLs.some(url => urlPatternMatches(url, request.path))
}
