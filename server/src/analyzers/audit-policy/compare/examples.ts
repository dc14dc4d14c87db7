import type { ApiRequest } from '../../../api/request.ts'
import { ANONYMOUS } from '../../../kubernetes/identities.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { type RequestAttributes, toApiRequest } from '../../../request/normalize.ts'
import { hasTemplatedConditions } from '../evaluate/answer.ts'
import { apiGroupMatches, isUrlRule, resourcePatternMatches } from '../evaluate/conditions.ts'
import type { AuditPolicy, AuditRule } from '../model.ts'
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
  const resources = createCommonRequestSpace('resource', version, clusterNames)
  // Unless the rule names subresources, any plain resource is a better example than pods/attach.
  const namesSubresource = rule.resources.some(entry => entry.resources.some(pattern => pattern.includes('/')))
  const plain: RequestSpace = {
    ...resources,
    contains: (part, request) => request.subresource === '' && resources.contains(part, request),
  }
  for (const space of [
    ...(namesSubresource ? [] : [plain]),
    resources,
    createCommonRequestSpace('url', version, clusterNames),
  ]) {
    const kind = space.start.resourceRequest ? 'resource' : 'url'
    const boxes = buildMatchBoxes(rules, kind, version)
    const { requests, isComplete } = findExamples(boxes, space, new Set([rule]))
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
 * Finds, for each `asked` rule, an authenticated request for the action that the rule decides. Earlier rules take
 * precedence even if they are not in `asked`.
 */
export function findActionExamples(
  policy: AuditPolicy,
  action: Action,
  version: Minor,
  asked: ReadonlySet<AuditRule>,
): Examples {
  const rules = policy.incomplete ? [] : policy.rules.filter(rule => mayMatchResource(rule, action, version))
  const last = rules.findLastIndex(rule => asked.has(rule))
  const space = createActionSpace(action, version)
  return findExamples(buildActionBoxes(rules.slice(0, last + 1), space, version), space, asked)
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
  const space = createActionSpace(action, version)
  const boxes = ruleLists.map(rules => buildActionBoxes(rules, space, version))
  return visitDistinctRequests(boxes, space, visitor)
}

function createActionSpace(action: Action, version: Minor): RequestSpace {
  const common = createCommonRequestSpace('resource', version)
  return {
    ...common,
    start: { ...common.start, ...action },
    parts: ['user', 'groups', 'namespace', 'name'],
    contains: (part, request) => request.user !== ANONYMOUS && common.contains(part, request),
  }
}

const buildActionBoxes = (rules: readonly AuditRule[], { start }: RequestSpace, version: Minor): MatchBox[] =>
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

function findExamples(boxes: readonly MatchBox[], space: RequestSpace, asked: ReadonlySet<AuditRule>): Examples {
  const requests = new Map<AuditRule, RequestAttributes>()
  const isWanted = (rule: AuditRule) => asked.has(rule) && !requests.has(rule)
  const isComplete = visitDistinctRequests([boxes], space, {
    isWanted,
    visit: (request, [rule]) => rule && requests.set(rule, request),
  })
  return { requests, isComplete: isComplete || ![...asked].some(isWanted) }
}
