import type { ApiRequest } from '../../../../api/request.ts'
import { ANONYMOUS } from '../../../../kubernetes/identities.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { type RequestAttributes, toApiRequest } from '../../../../request/model/normalize.ts'
import { hasTemplatedConditions } from '../../evaluate/answer.ts'
import { apiGroupMatches, isUrlRule, resourcePatternMatches } from '../../evaluate/conditions.ts'
import type { AuditPolicy, AuditRule } from '../../model/model.ts'
import { boxMatchesPart, buildMatchBoxes, type MatchBox } from './boxes.ts'
import { createCommonRequestSpace } from './common-requests.ts'
import { type RequestSpace, type RequestVisitor, visitDistinctRequests } from './distinct-requests.ts'
import type { OwnNames } from './own-names.ts'

/** Example requests, keyed by the rule that decides them. */
interface Examples {
  requests: Map<AuditRule, RequestAttributes>
  /** False if the search stopped at its limit, so examples may be missing. */
  isComplete: boolean
}

/**
 * Finds a typical request that rule `ruleIndex` (0-based) decides. Returns no request if the rule never applies,
 * applies only to requests that no client sends, or depends on a template.
 */
export function findRuleExample(
  policy: AuditPolicy,
  ruleIndex: number,
  version: Minor,
  clusterNames?: OwnNames,
): { request?: ApiRequest; isComplete: boolean } {
  const rule = policy.rules[ruleIndex]
  const rules = policy.rules.slice(0, ruleIndex + 1)
  if (rule === undefined || policy.incomplete || rules.some(hasTemplatedConditions)) return { isComplete: true }
  const resourceSpace = createCommonRequestSpace('resource', version, clusterNames)
  // Unless the rule names subresources, any plain resource is a better example than pods/attach.
  const namesSubresource = rule.resources.some(entry => entry.resources.some(pattern => pattern.includes('/')))
  const spaceWithoutSubresources: RequestSpace = {
    ...resourceSpace,
    contains: (part, request) => request.subresource === '' && resourceSpace.contains(part, request),
  }
  for (const searchSpace of [
    ...(namesSubresource ? [] : [spaceWithoutSubresources]),
    resourceSpace,
    createCommonRequestSpace('url', version, clusterNames),
  ]) {
    const kind = searchSpace.start.resourceRequest ? 'resource' : 'url'
    const flatRules = buildMatchBoxes(rules, kind, version)
    const { requests, isComplete } = findExamples(flatRules, searchSpace, new Set([rule]))
    const request = requests.get(rule)
    if (request) return { request: toApiRequest(request), isComplete: true }
    if (!isComplete) return { isComplete }
  }
  return { isComplete: true }
}

/** What a request does, without its user, namespace and name. */
type Action = Pick<RequestAttributes, (typeof ACTION)[number]>

const ACTION = ['apiGroup', 'resource', 'subresource', 'verb'] as const

/**
 * Finds, for each of `rulesOfInterest`, an example request for which it is the first matching rule. `action` fixes the
 * verb and resource, such as "get secrets"; the search varies the authenticated user, groups, namespace and name. A
 * partly templated or unreadable policy has no examples.
 */
export function findActionExamples(
  policy: AuditPolicy,
  action: Action,
  version: Minor,
  rulesOfInterest: ReadonlySet<AuditRule>,
): Examples {
  const rulesForResource = policy.incomplete ? [] : policy.rules.filter(rule => mayMatchResource(rule, action, version))
  // Earlier rules stay in the search because they can match first. Later rules cannot affect the result.
  const lastRelevantIndex = rulesForResource.findLastIndex(rule => rulesOfInterest.has(rule))
  const possibleRequests = defineRequestsForAction(action, version)
  return findExamples(
    flattenRulesForAction(rulesForResource.slice(0, lastRelevantIndex + 1), possibleRequests, version),
    possibleRequests,
    rulesOfInterest,
  )
}

/**
 * Runs `visitDistinctRequests` on the authenticated requests for one action. Returns false if the search reaches its
 * limit.
 */
export function visitActionRequests(
  ruleLists: readonly (readonly AuditRule[])[],
  action: Action,
  version: Minor,
  visitor: RequestVisitor,
): boolean {
  const space = defineRequestsForAction(action, version)
  const boxes = ruleLists.map(rules => flattenRulesForAction(rules, space, version))
  return visitDistinctRequests(boxes, space, visitor)
}

function defineRequestsForAction(action: Action, version: Minor): RequestSpace {
  const common = createCommonRequestSpace('resource', version)
  return {
    ...common,
    start: { ...common.start, ...action },
    parts: ['user', 'groups', 'namespace', 'name'],
    contains: (part, request) => request.user !== ANONYMOUS && common.contains(part, request),
  }
}

const flattenRulesForAction = (rules: readonly AuditRule[], { start }: RequestSpace, version: Minor): MatchBox[] =>
  buildMatchBoxes(rules, 'resource', version).filter(box => ACTION.every(part => boxMatchesPart(box, part, start)))

/**
 * Checks whether the rule may match the action's resource. This prefilter avoids building boxes for unrelated rules on
 * every keystroke.
 */
function mayMatchResource(rule: AuditRule, { apiGroup, resource, subresource }: Action, version: Minor): boolean {
  if (rule.resources.length === 0) return !isUrlRule(rule)
  const mayMatch = (pattern: string) => resourcePatternMatches(pattern, resource, subresource)
  return rule.resources.some(
    ({ group, resources }) =>
      apiGroupMatches(group, apiGroup, version) && (resources.length === 0 || resources.some(mayMatch)),
  )
}

function findExamples(
  flatRules: readonly MatchBox[],
  possibleRequests: RequestSpace,
  rulesOfInterest: ReadonlySet<AuditRule>,
): Examples {
  const requests = new Map<AuditRule, RequestAttributes>()
  const isWanted = (rule: AuditRule) => rulesOfInterest.has(rule) && !requests.has(rule)
  const isComplete = visitDistinctRequests([flatRules], possibleRequests, {
    isWanted,
    visit: (request, [rule]) => rule && requests.set(rule, request),
  })
  return { requests, isComplete: isComplete || ![...rulesOfInterest].some(isWanted) }
}
