import { hasConditions } from '../../../contract/truth.ts'
import { formatApiGroup, formatShortList, quoteIfNeeded, quoteValue } from '../../../shared/quoting.ts'
import type { ListResult, NearRule } from '../../evaluate/results.ts'

/** Why a list of a rule does not match: "watch is not among get, list", "pods does not include pods/log". */
export function formatListResult({
  list,
  answer,
  cause,
  wanted: ruleItems,
  had: requestValue,
  item: matchingItem,
}: ListResult): string {
  if (matchingItem !== undefined) return groupOrText(list, matchingItem)
  if (hasConditions(answer)) return 'depends on what the template fills in'
  switch (cause.type) {
    case 'other-scope':
      return list === 'nonResourceURLs'
        ? 'this rule is for resources, not for URLs'
        : 'this rule is for URLs, not for resources'
    case 'case':
      return `${quoteIfNeeded(cause.item)} does not match ${quoteIfNeeded(requestValue)} (case-sensitive)`
    case 'subresource':
      return `${quoteIfNeeded(cause.item)} does not include ${quoteIfNeeded(requestValue)}`
    case 'no-pattern':
      return noPattern(list, cause.item, requestValue)
    case 'group-spelling':
      return `use ${formatApiGroup(requestValue)} instead of ${quoteIfNeeded(cause.item)}`
    case 'nameless':
      return `${cause.why}, expected ${formatShortList(ruleItems)}`
    case 'plain':
      return notAmong(list, requestValue, ruleItems)
  }
}

/** Why a rule narrowly fails, after the rule's name: 'lacks "watch" in its verbs'. */
export function formatNearRule({ list }: NearRule): string {
  if (list.cause.type !== 'plain') return `does not allow it: ${formatListResult(list)}`
  return `lacks ${list.had === '' ? 'the core group' : quoteValue(list.had)} in its ${list.list}`
}

function noPattern(list: ListResult['list'], item: string, had: string): string {
  if (list === 'nonResourceURLs' && item.endsWith('*') && item.indexOf('*') === item.length - 1) {
    return `${quoteIfNeeded(item)} does not include ${quoteIfNeeded(had)}`
  }
  return `${quoteIfNeeded(item)} is not a wildcard and does not match ${quoteIfNeeded(had)}`
}

function notAmong(list: ListResult['list'], had: string, wanted: readonly string[]): string {
  const format = (text: string) => groupOrText(list, text)
  if (wanted.length === 0) return 'nothing is listed'
  return `${format(had)} is not ${wanted.length > 1 ? 'among ' : ''}${formatShortList(wanted, format)}`
}

const groupOrText = (list: ListResult['list'], text: string): string =>
  list === 'apiGroups' ? formatApiGroup(text) : quoteIfNeeded(text)
