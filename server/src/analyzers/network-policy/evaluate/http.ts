/** Evaluates Cilium's HTTP rules for a request that has a path. */

import { RE2JS } from 're2js'
import type { ConnectionRequest } from '../../../api/request.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import type { StructReader } from '../../../objects/struct-reader.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { allHold, anyHolds, holdsOnlyIf, IF_FILLED_IN, type Truth } from '../../contract/truth.ts'
import type { HttpRule } from '../model/model.ts'

/** Reads the HTTP rules of an item of toPorts. */
export const readHttpRules = (group: StructReader): HttpRule[] =>
  (group.struct('rules')?.structs('http') ?? []).map(rule => ({
    method: rule.text('method'),
    path: rule.text('path'),
    hasHeaders: ['host', 'headers', 'headerMatches'].some(key => rule.given(key)),
  }))

/** Without a path, a request is about the connection, which these rules do not deny. */
export function matchHttpRules(rules: readonly HttpRule[] | undefined, request: ConnectionRequest['http']): Truth {
  if (!rules || !request) return true
  const matchMethod = (pattern: string) =>
    request.method === undefined && pattern !== '' && pattern !== '.*'
      ? holdsOnlyIf('the HTTP method', `the request names a method that matches ${pattern}`)
      : matchPattern(pattern, request.method ?? '')
  return anyHolds(
    rules.map(({ method, path, hasHeaders }) =>
      allHold([
        matchPattern(path, request.path),
        matchMethod(method),
        !hasHeaders || holdsOnlyIf('the HTTP headers', 'the host and headers match'),
      ]),
    ),
  )
}

/** Envoy matches the whole text. */
function matchPattern(pattern: string, text: string): Truth {
  if (pattern === '') return true
  if (hasPlaceholder(pattern) || pattern.length > INPUT_LIMITS.chart.patternLength) return IF_FILLED_IN
  try {
    return RE2JS.matches(pattern, text)
  } catch {
    return false
  }
}
