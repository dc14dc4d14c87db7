import type { RequestAttributes } from '../../request/normalize.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { type MatchResult, pathMatches } from '../access-lists/url-patterns.ts'
import type { PolicyRule, RuleList } from './model.ts'

/** The lists that a request is compared with, in the order of RuleAllows (pkg/registry/rbac/validation/evaluation_helpers.go). */
export function listsFor(rule: PolicyRule, { resourceRequest }: RequestAttributes): readonly RuleList[] {
  if (!resourceRequest) return URL_LISTS
  return rule.resourceNames.length > 0 ? NAMED_LISTS : RESOURCE_LISTS
}

const URL_LISTS = ['verbs', 'nonResourceURLs'] as const
const RESOURCE_LISTS = ['verbs', 'apiGroups', 'resources'] as const
const NAMED_LISTS = [...RESOURCE_LISTS, 'resourceNames'] as const

/** Whether the rule allows the request: RuleAllows. */
export function ruleAllows(rule: PolicyRule, request: RequestAttributes): MatchResult {
  let answer: MatchResult = 'yes'
  for (const list of listsFor(rule, request)) {
    const one = matchList(rule, list, request)
    if (one === 'no') return 'no'
    if (one === 'depends') answer = 'depends'
  }
  return answer
}

/** A list matches if one of its items does. */
export function matchList(rule: PolicyRule, list: RuleList, request: RequestAttributes): MatchResult {
  let answer: MatchResult = 'no'
  for (const item of rule[list]) {
    if (matchesItem(list, item, request)) return 'yes'
    if (hasPlaceholder(item)) answer = 'depends'
  }
  // If a template fills in a list or it could not be read, its contents are unknown.
  return answer === 'no' && rule.incomplete && rule[list].length === 0 ? 'depends' : answer
}

export function matchesItem(list: RuleList, item: string, request: RequestAttributes): boolean {
  switch (list) {
    case 'verbs':
      return item === '*' || item === request.verb
    case 'apiGroups':
      return item === '*' || item === request.apiGroup
    case 'resources':
      return resourceFits(item, request)
    case 'resourceNames':
      return item === request.name
    case 'nonResourceURLs':
      return pathMatches(item, request.path)
  }
}

/** ResourceMatches: these are the only wildcards. */
const resourceFits = (item: string, { resource, subresource }: RequestAttributes): boolean =>
  item === '*' || item === combined(resource, subresource) || (subresource !== '' && item === `*/${subresource}`)

/** The patterns that can match. Everything else is compared literally with names without star, space and second slash. */
export const LIVE_PATTERN = /^(?:\*|(?:\*|[^\s*/,;]+)\/[^\s*/,;]+|[^\s*/,;]+)$/

/** "pods/log" */
export const combined = (resource: string, subresource: string): string =>
  subresource === '' ? resource : `${resource}/${subresource}`
