import { findNearestWord } from '../../../kubernetes/nearest.ts'
import { joinSubresource } from '../../../kubernetes/resources.ts'
import { formatNamelessRequest, type RequestAttributes } from '../../../request/model/normalize.ts'
import { type PolicyRule, type RuleList, ruleItemPath } from '../model/model.ts'
import type { EffectiveRule } from './aggregate.ts'
import { matchesRuleItem, matchRuleList, roleRuleAllows, selectRuleLists } from './match.ts'
import type { ListResult, MismatchCause, RuleResult } from './results.ts'

/** Compares each list of a rule with the request. */
export function evaluateRoleRule(effective: EffectiveRule, request: RequestAttributes): RuleResult {
  const { rule } = effective
  const lists = selectRuleLists(rule, request).map(list => evaluateList(rule, list, request))
  const failed = lists.filter(({ answer }) => answer !== true)
  const [only, ...more] = failed
  const near = only?.answer === false && more.length === 0 && isSameTarget(only, lists)
  return { effective, lists, near, answer: roleRuleAllows(rule, request) }
}

/**
 * Checks whether a rule that fails on one list is still about the requested resource or URL, possibly with a typo.
 * Matching verbs alone do not make a near miss.
 */
function isSameTarget({ list, cause, had, wanted }: ListResult, lists: readonly ListResult[]): boolean {
  if (cause.type !== 'plain') return cause.type !== 'other-scope'
  if (list === 'verbs' || list === 'resourceNames') return true
  const namesResource = lists.some(listResult => listResult.list === 'resources' && listResult.item === listResult.had)
  return namesResource || findNearestWord(had, wanted) !== undefined
}

/**
 * Compares one list of a rule, such as `verbs`, with the request. `at` is the path of the matching item, else of an
 * item that almost matches, else of the list.
 */
function evaluateList(rule: PolicyRule, list: RuleList, request: RequestAttributes): ListResult {
  const ruleItems = rule[list]
  const answer = matchRuleList(rule, list, request)
  const requestValue = getRequestValue(list, request)
  const matchIndex = ruleItems.findIndex(item => matchesRuleItem(list, item, request))
  if (matchIndex >= 0) {
    const at = ruleItemPath(rule, list, matchIndex)
    return {
      list,
      answer,
      at,
      wanted: ruleItems,
      had: requestValue,
      item: ruleItems[matchIndex],
      cause: { type: 'plain' },
    }
  }
  const cause = causeOf(rule, list, request)
  const nearMissIndex = 'item' in cause ? ruleItems.indexOf(cause.item) : -1
  const at = nearMissIndex < 0 ? [...rule.path, list] : ruleItemPath(rule, list, nearMissIndex)
  return { list, answer, at, wanted: ruleItems, had: requestValue, item: undefined, cause }
}

/** The part of the request that is compared with the list. */
function getRequestValue(list: RuleList, request: RequestAttributes): string {
  switch (list) {
    case 'verbs':
      return request.verb
    case 'apiGroups':
      return request.apiGroup
    case 'resources':
      return joinSubresource(request.resource, request.subresource)
    case 'resourceNames':
      return request.name
    case 'nonResourceURLs':
      return request.path
  }
}

/** Classifies why a rule's list does not match the request. */
function causeOf(rule: PolicyRule, list: RuleList, request: RequestAttributes): MismatchCause {
  const ruleItems = rule[list]
  if (list === 'resourceNames')
    return request.name === '' ? { type: 'nameless', why: formatNamelessRequest(request) } : { type: 'plain' }
  // The rule is for URLs and the request is for a resource, or the reverse.
  if (ruleItems.length === 0 && !rule.incomplete && list !== 'verbs') return { type: 'other-scope' }
  const requestValue = getRequestValue(list, request)
  const caseVariant = ruleItems.find(item => item.toLowerCase() === requestValue.toLowerCase())
  if (caseVariant !== undefined) return { type: 'case', item: caseVariant }
  if (list === 'apiGroups') return groupCause(ruleItems, requestValue)
  if (list === 'resources') return resourceCause(ruleItems, request)
  return list === 'nonResourceURLs' ? urlCause(ruleItems, requestValue) : { type: 'plain' }
}

function groupCause(wanted: readonly string[], had: string): MismatchCause {
  const item = wanted.find(text => withoutVersion(text) === had)
  return item === undefined ? { type: 'plain' } : { type: 'group-spelling', item }
}

/** The group for common misspellings: "apps/v1", "core", "v1". */
function withoutVersion(text: string): string {
  const [group = '', version] = text.split('/')
  if (version !== undefined) return group === 'core' ? '' : group
  return text === 'core' || text === 'v1' ? '' : text
}

function resourceCause(wanted: readonly string[], { resource, subresource }: RequestAttributes): MismatchCause {
  const full = joinSubresource(resource, subresource)
  const pattern = wanted.find(item => isPatternFor(item, full) && !isPattern(item))
  if (pattern !== undefined) return { type: 'no-pattern', item: pattern }
  const part = wanted.find(item => item.split('/')[0] === resource || isPattern(item))
  return part === undefined ? { type: 'plain' } : { type: 'subresource', item: part }
}

// "*" is a wildcard only alone and before a slash: "pods/*", "pod*" and "*/*" are compared literally.
const isPattern = (item: string): boolean => item.startsWith('*/') && !item.includes('*', 1)

/** Whether it would match as a shell pattern. */
function isPatternFor(item: string, full: string): boolean {
  const star = item.indexOf('*')
  if (star < 0) return false
  const start = item.slice(0, star)
  return full.startsWith(start) || full === start.replace(/\/$/, '')
}

function urlCause(wanted: readonly string[], path: string): MismatchCause {
  const item = wanted.find(url => {
    const start = url.slice(0, url.indexOf('*'))
    return url.includes('*') && (path.startsWith(start) || `${path}/` === start)
  })
  return item === undefined ? { type: 'plain' } : { type: 'no-pattern', item }
}
