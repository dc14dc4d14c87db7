import { joinSubresource } from '../../../kubernetes/resources.ts'
import { urlPatternMatches } from '../../../kubernetes/url-patterns.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { subresourceOf } from '../../access-lists/access-lists.ts'
import { hasConditions, IF_FILLED_IN, type Truth } from '../../contract/truth.ts'
import type { PolicyRule, RuleList } from '../model/model.ts'

/** The lists that a request is compared with, in the order of RuleAllows (pkg/registry/rbac/validation/evaluation_helpers.go). */
export function selectRuleLists(rule: PolicyRule, { resourceRequest }: RequestAttributes): readonly RuleList[] {
  if (!resourceRequest) return URL_LISTS
  return rule.resourceNames.length > 0 ? NAMED_LISTS : RESOURCE_LISTS
}

const URL_LISTS = ['verbs', 'nonResourceURLs'] as const
const RESOURCE_LISTS = ['verbs', 'apiGroups', 'resources'] as const
const NAMED_LISTS = [...RESOURCE_LISTS, 'resourceNames'] as const

/** Whether the rule allows the request: RuleAllows. */
export function roleRuleAllows(rule: PolicyRule, request: RequestAttributes): Truth {
  let answer: Truth = true
  for (const list of selectRuleLists(rule, request)) {
    const listAnswer = matchRuleList(rule, list, request)
    if (listAnswer === false) return false
    if (hasConditions(listAnswer)) answer = IF_FILLED_IN
  }
  return answer
}

/** A list matches if one of its items does. */
export function matchRuleList(rule: PolicyRule, list: RuleList, request: RequestAttributes): Truth {
  let answer: Truth = false
  for (const item of rule[list]) {
    if (matchesRuleItem(list, item, request)) return true
    if (hasPlaceholder(item)) answer = IF_FILLED_IN
  }
  // If a template fills in a list or it could not be read, its contents are unknown.
  return answer === false && rule.incomplete && rule[list].length === 0 ? IF_FILLED_IN : answer
}

export function matchesRuleItem(list: RuleList, item: string, request: RequestAttributes): boolean {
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
      return urlPatternMatches(item, request.path)
  }
}

const resourceFits = (item: string, { resource, subresource }: RequestAttributes): boolean =>
  patternsForResource(joinSubresource(resource, subresource), subresource).includes(item)

/** The entries of `resources` that match a resource such as "pods/log". ResourceMatches has no other wildcards. */
export const patternsForResource = (resource: string, subresource = subresourceOf(resource)): string[] =>
  subresource === '' ? [resource, '*'] : [resource, '*', `*/${subresource}`]

/**
 * The `resources` entries that can match a request. Any other entry is compared literally, and no resource name
 * contains a star, a space or a second slash.
 */
export const LIVE_PATTERN = /^(?:\*|(?:\*|[^\s*/,;]+)\/[^\s*/,;]+|[^\s*/,;]+)$/
