import type { AuditOutcome } from '../../../api/explanation.ts'
import type { ApiRequest } from '../../../api/request.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { normalizeRequest } from '../../../request/normalize.ts'
import { groupMatches, isUrlRule, resourceMatches } from '../match/conditions.ts'
import { outcomeFor, ruleOutcome } from '../match/evaluate.ts'
import type { AuditPolicy, AuditRule } from '../model.ts'
import { type Domain, domainOf, targetsFor } from './domain.ts'
import { resourceNamesOf } from './entry-targets.ts'
import type { OwnNames } from './own-names.ts'
import { isAnonymous } from './principals.ts'
import { MAX_TRIES, type SearchSpace, search } from './search.ts'
import { type ResourceTarget, resourceTarget } from './targets.ts'

/** A kind of request: its target and verbs. */
export interface RequestPattern {
  apiGroup: string
  resource: string
  subresource?: string
  verbs: readonly string[]
}

/** A request that reaches a rule, and its outcome. */
export interface ExampleRequest {
  rule: AuditRule
  request: ApiRequest
  outcome: AuditOutcome
}

/**
 * A common request for which rule `ruleIndex` (0-based) decides; undefined if none was found, for example because the
 * rule never applies or because it depends on a template. Only requests that `isWanted` accepts are returned.
 */
export function exampleFor(
  policy: AuditPolicy,
  ruleIndex: number,
  version: Minor,
  isWanted: (request: ApiRequest) => boolean = () => true,
  own?: OwnNames,
): ApiRequest | undefined {
  const rule = policy.rules[ruleIndex]
  if (rule === undefined || policy.incomplete) return undefined
  const ground = { rules: policy.rules, version }
  return search(rule, domainOf(rule, targetsFor(rule, version), own), ground, MAX_TRIES, isWanted).request
}

/**
 * For each rule and each verb of the shape, at most one request of that shape for which the rule decides, in the order
 * of the rules. The user is authenticated. `asked` selects the rules; the others can still match requests first.
 */
export function witnesses(
  policy: AuditPolicy,
  shape: RequestPattern,
  version: Minor,
  asked: (rule: AuditRule) => boolean = () => true,
): ExampleRequest[] {
  if (policy.incomplete) return []
  const ground: SearchSpace = { rules: policy.rules, version }
  const found: ExampleRequest[] = []
  let left = MAX_WORK
  for (const rule of policy.rules.filter(asked)) {
    const target = targetIn(rule, shape, version)
    if (target === undefined) continue
    const domain = domainOf(rule, [target])
    for (const verb of shape.verbs) {
      const { request, tries } = search(rule, narrowed(domain, verb), ground, Math.min(left, MAX_TRIES))
      left -= tries + 1
      if (request !== undefined) found.push({ rule, request, outcome: outcomeOf(policy, rule, request) })
      if (left <= 0) return found
    }
  }
  return found
}

/** The limit of requests to try for one shape. If a policy needs more, its last rules are skipped. */
const MAX_WORK = 5_000

const outcomeOf = (policy: AuditPolicy, rule: AuditRule, request: ApiRequest): AuditOutcome =>
  outcomeFor(ruleOutcome(policy, rule), normalizeRequest(request))

const narrowed = (domain: Domain, verb: string): Domain => ({
  ...domain,
  principals: domain.principals.filter(principal => !isAnonymous(principal)),
  verbs: domain.verbs === undefined || domain.verbs.includes(verb) ? [verb] : [],
})

/** The part of the shape that the rule's resources match; undefined if there is none. */
function targetIn(rule: AuditRule, shape: RequestPattern, version: Minor): ResourceTarget | undefined {
  if (isUrlRule(rule)) return undefined
  const { apiGroup, resource, subresource = '' } = shape
  const target = resourceTarget(apiGroup, resource, subresource)
  if (rule.resources.length === 0) return target
  const entries = rule.resources.filter(
    ({ group, resources }) =>
      groupMatches(group, apiGroup, version) &&
      (resources.length === 0 || resources.some(pattern => resourceMatches(pattern, resource, subresource))),
  )
  if (entries.length === 0) return undefined
  const names = entries.map(resourceNamesOf)
  return names.includes(undefined) ? target : { ...target, names: names.flatMap(some => some ?? []) }
}
