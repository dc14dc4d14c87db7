import {
  LONG_RUNNING_SUBRESOURCES,
  LONG_RUNNING_URL_PREFIX,
  LONG_RUNNING_VERBS,
} from '../../../../kubernetes/long-running.ts'
import { isUrlRule } from '../../evaluate/conditions.ts'
import type { AuditRule } from '../../model/model.ts'

/** How many of the requests that a rule's own conditions allow are long-running. */
export type Share = 'none' | 'some' | 'all'

/**
 * Determines whether all, some or none of a rule's requests are long-running. Either the verb (watch) or the
 * subresource (exec) can make a request long-running. An empty list matches everything, and so counts as "some".
 */
export function computeLongRunningShare(rule: AuditRule): Share {
  if (isUrlRule(rule)) return combineShares(rule.nonResourceURLs.map(ofUrl))
  const verbShare =
    rule.verbs.length === 0
      ? 'some'
      : combineShares(rule.verbs.map(verb => (LONG_RUNNING_VERBS.has(verb) ? 'all' : 'none')))
  if (verbShare === 'all') return 'all'
  const patterns = rule.resources.flatMap(entry => (entry.resources.length === 0 ? ['*'] : entry.resources))
  const resourceShare = patterns.length === 0 ? 'some' : combineShares(patterns.map(ofPattern))
  if (verbShare === 'none') return resourceShare
  return resourceShare === 'all' ? 'all' : 'some'
}

/** A prefix of the profiling URLs, such as "/debug*", also matches other paths. */
function ofUrl(url: string): Share {
  const prefix = url.endsWith('*') ? url.slice(0, -1) : url
  if (prefix.startsWith(LONG_RUNNING_URL_PREFIX)) return 'all'
  return url.endsWith('*') && LONG_RUNNING_URL_PREFIX.startsWith(prefix) ? 'some' : 'none'
}

function ofPattern(pattern: string): Share {
  const slash = pattern.indexOf('/')
  if (slash < 0) return pattern === '*' ? 'some' : 'none'
  const subresource = pattern.slice(slash + 1)
  if (subresource === '*') return 'some'
  return LONG_RUNNING_SUBRESOURCES.has(subresource) ? 'all' : 'none'
}

function combineShares(shares: Share[]): Share {
  return shares.every(share => share === shares[0]) ? (shares[0] ?? 'none') : 'some'
}
