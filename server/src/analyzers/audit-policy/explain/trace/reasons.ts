import { hasConditions } from '../../../contract/truth.ts'
import {
  formatApiGroup,
  formatRuleValues,
  formatValueMismatch,
  joinShortList,
  quoteIfNeeded,
} from '../../../shared/quoting.ts'
import type { Failed, Matched, MatchedCondition } from './condition-result.ts'

/** The field whose condition failed. */
export const failedConditionLabel = ({ condition, cause }: Failed): string =>
  cause.type === 'name' ? 'resourceNames' : condition

/**
 * Formats why a rule's condition does not match: "matches create and update, not get". `cause.had` is the request's
 * value, and `cause.wanted` has the rule's values.
 */
export function formatFailureCause({ answer, cause, condition }: Failed, isEncrypted = false): string {
  if (hasConditions(answer)) return `depends on ${isEncrypted ? 'encrypted' : 'template'} values in "${condition}"`
  switch (cause.type) {
    case 'no-user':
      return `matches ${condition === 'users' ? formatRuleValues(cause.wanted, 'user') : formatMembers(cause.wanted)}, but authentication failed, so there is no user`
    case 'not-a-resource-request':
      return `matches ${condition === 'namespaces' ? 'resources by namespace' : 'resources'}, not the URL ${quoteIfNeeded(cause.had)}`
    case 'a-resource-request':
      return `matches non-resource URLs, not the resource ${quoteIfNeeded(cause.had)}`
    case 'none-listed':
      return `matches ${formatMembers(cause.wanted)}, but the user is in ${joinShortList(cause.had, 'and') || 'no group'}`
    case 'group':
      return `matches ${formatValueMismatch(cause.wanted, cause.had, 'API group', formatApiGroup)}`
    case 'resource':
      return `matches ${formatValueMismatch(cause.wanted, cause.had)}`
    case 'name':
      return cause.had === ''
        ? `matches ${formatRuleValues(cause.wanted, 'the name')}, but ${cause.why}`
        : `matches ${formatValueMismatch(cause.wanted, cause.had, 'the name')}`
    case 'not-listed': {
      const noun = NOUNS[condition]
      return noun && cause.had === ''
        ? `matches ${formatRuleValues(cause.wanted, noun)}, but the request has no ${noun}`
        : `matches ${formatValueMismatch(cause.wanted, cause.had, noun)}`
    }
  }
}

/** Verbs and URLs are recognizable without a noun. */
const NOUNS: Partial<Record<Failed['condition'], string>> = { users: 'user', namespaces: 'namespace' }

const formatMembers = (groups: readonly string[]): string => `members of ${joinShortList(groups, 'or')}`

/** The part of the rule that matched: "dev", "pods/log (core)". */
export const formatConditionMatch = ({ matched }: MatchedCondition): string => formatMatched(matched)

function formatMatched(matched: Matched): string {
  if ('text' in matched) return quoteIfNeeded(matched.text)
  const { entry, pattern, name } = matched
  const resource = pattern === undefined ? 'every resource' : quoteIfNeeded(pattern)
  const group = entry.group === '' ? 'core' : quoteIfNeeded(entry.group)
  return `${resource} (${group})${name === undefined ? '' : ` named ${quoteIfNeeded(name)}`}`
}
