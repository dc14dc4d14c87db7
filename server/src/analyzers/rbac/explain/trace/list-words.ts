import { hasConditions } from '../../../contract/truth.ts'
import { formatApiGroup, formatRuleValues, formatValueMismatch, quoteIfNeeded } from '../../../shared/quoting.ts'
import type { ListResult } from '../../evaluate/results.ts'

/** Verbs, resources and URLs are recognizable without a noun. */
const NOUNS: Partial<Record<ListResult['list'], string>> = { apiGroups: 'API group', resourceNames: 'the name' }

/** Formats the matching item of a rule's list, or else why the list does not match, with a hint at the likely mistake. */
export function formatListResult(result: ListResult): string {
  const { list, answer, cause, wanted: ruleItems, item: matchingItem } = result
  if (matchingItem !== undefined) return formatterOf(list)(matchingItem)
  if (hasConditions(answer)) return 'depends on what the template fills in'
  if (cause.type === 'nameless') return `allows ${formatRuleValues(ruleItems, NOUNS[list])}, but ${cause.why}`
  const hint = findHint(result)
  return hint ? `${formatListMismatch(result)}; ${hint}` : formatListMismatch(result)
}

/** "allows get and list, not watch". If one item almost matches, the other items are left out. */
export function formatListMismatch({ list, cause, wanted: ruleItems, had: requestValue }: ListResult): string {
  if (cause.type === 'other-scope')
    return list === 'nonResourceURLs' ? 'allows resources, not URLs' : 'allows URLs, not resources'
  if (ruleItems.length === 0) return `lists no ${list}`
  if (cause.type === 'nameless')
    return `allows ${formatRuleValues(ruleItems, NOUNS[list])}, not requests without a name`
  const shownItems = 'item' in cause ? [cause.item] : ruleItems
  return `allows ${formatValueMismatch(shownItems, requestValue, NOUNS[list], formatterOf(list))}`
}

function findHint({ list, cause, had: requestValue }: ListResult): string | undefined {
  switch (cause.type) {
    case 'case':
      return `${list} are case-sensitive`
    case 'group-spelling':
      return `use ${quoteIfNeeded(requestValue)} instead of ${quoteIfNeeded(cause.item)}`
    case 'no-pattern': {
      const isUrlPrefix = list === 'nonResourceURLs' && cause.item.indexOf('*') === cause.item.length - 1
      return isUrlPrefix ? undefined : '"*" is not a wildcard here'
    }
    default:
      return undefined
  }
}

const formatterOf = (list: ListResult['list']) => (list === 'apiGroups' ? formatApiGroup : quoteIfNeeded)
