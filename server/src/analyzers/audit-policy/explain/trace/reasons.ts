import { hasConditions } from '../../../contract/truth.ts'
import { formatApiGroup, formatShortList, joinShortList, quoteIfNeeded } from '../../../shared/quoting.ts'
import type { Failed, Matched, MatchedCondition } from './condition-result.ts'

/** "verbs: get is not among create, update" */
export function formatConditionFailure(failed: Failed): string {
  return `${failedConditionLabel(failed)}: ${formatFailureCause(failed)}`
}

/** The field whose condition failed. */
export const failedConditionLabel = ({ condition, cause }: Failed): string =>
  cause.type === 'name' ? 'resourceNames' : condition

/**
 * Formats why a rule's condition does not match: "get is not among create, update". `cause.had` is the request's value,
 * and `cause.wanted` has the rule's values.
 */
export function formatFailureCause({ answer, cause, condition }: Failed): string {
  if (hasConditions(answer)) return 'depends on template values'
  switch (cause.type) {
    case 'no-user':
      return 'authentication failed, so there is no user'
    case 'not-a-resource-request':
      return 'this is a non-resource request'
    case 'a-resource-request':
      return 'this is a resource request'
    case 'none-listed':
      return `only for members of ${joinShortList(cause.wanted, 'or')}`
    case 'group':
      return `group ${notIn(cause.had, cause.wanted, formatApiGroup)}`
    case 'resource':
      return cause.near
        ? `${formatShortList(cause.wanted)} does not include ${quoteIfNeeded(cause.had)}`
        : notIn(cause.had, cause.wanted)
    case 'name':
      return cause.had === ''
        ? `${cause.why}, expected ${formatShortList(cause.wanted)}`
        : notIn(cause.had, cause.wanted)
    case 'not-listed':
      if (condition === 'users') return `only for ${joinShortList(cause.wanted, 'and')}`
      if (condition === 'namespaces' && cause.had === '')
        return `no namespace, expected ${formatShortList(cause.wanted)}`
      return notIn(cause.had, cause.wanted)
  }
}

function notIn(had: string, wanted: readonly string[], format = quoteIfNeeded): string {
  return `${format(had)} is not ${wanted.length > 1 ? 'among ' : ''}${formatShortList(wanted, format)}`
}

/** The part of the rule that matched: "dev", "pods/log (core)". */
export const formatConditionMatch = ({ matched }: MatchedCondition): string => formatMatched(matched)

function formatMatched(matched: Matched): string {
  if ('text' in matched) return quoteIfNeeded(matched.text)
  const { entry, pattern, name } = matched
  const resource = pattern === undefined ? 'every resource' : quoteIfNeeded(pattern)
  const group = entry.group === '' ? 'core' : quoteIfNeeded(entry.group)
  return `${resource} (${group})${name === undefined ? '' : ` named ${quoteIfNeeded(name)}`}`
}
