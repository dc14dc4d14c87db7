import type { AuditEvent, AuditLevel, AuditOutcome, AuditStage } from '../../../api/explanation.ts'
import type { ApiRequest } from '../../../api/request.ts'
import { memoize } from '../../../base/memoize.ts'
import { isLongRunning, LONG_RUNNING_SUBRESOURCES } from '../../../kubernetes/long-running.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { normalizeRequest, type RequestAttributes } from '../../../request/model/normalize.ts'
import { LEVELS, STAGES } from '../model/levels.ts'
import type { AuditPolicy, AuditRule } from '../model/model.ts'
import { auditRuleMatches } from './conditions.ts'

/** Computes how kube-apiserver logs a request. */
export type Evaluate = (request: ApiRequest) => AuditOutcome

/**
 * Returns an evaluator for the policy. Templated values never match; `explainAuditPolicy` reports when the outcome
 * depends on them.
 */
export function compileAuditPolicy(policy: AuditPolicy, version: Minor): Evaluate {
  const decide = compileAuditRules(policy, version)
  return request => {
    const attributes = normalizeRequest(request)
    return buildAuditOutcome(decide(attributes), attributes)
  }
}

/** Like `compileAuditPolicy`, but much faster because it does not compute events. Outcomes are cached per rule. */
export function compileAuditRules(policy: AuditPolicy, version: Minor): (request: RequestAttributes) => RuleOutcome {
  const outcomeOf = memoize((rule: AuditRule | undefined) => outcomeOfAuditRule(policy, rule))
  return request => outcomeOf(policy.rules.find(rule => auditRuleMatches(rule, request, version)))
}

/** The part of an outcome that depends only on the matching rule. */
export type RuleOutcome = Omit<AuditOutcome, 'events' | 'dependsOn'>

/**
 * Returns the outcome for a matched rule. Mirrors EvaluatePolicyRule (k8s.io/apiserver pkg/audit/policy/checker.go):
 * omitStages is the union of the policy's and the rule's lists, and the rule's omitManagedFields overrides the
 * policy's. Without a rule, the level is None and the policy's settings are returned.
 */
export function outcomeOfAuditRule(policy: AuditPolicy, rule: AuditRule | undefined): RuleOutcome {
  return {
    level: levelOfAuditRule(rule) ?? 'None',
    ruleIndex: rule?.index ?? -1,
    omitStages: STAGES.filter(stage => policy.omitStages.includes(stage) || rule?.omitStages.includes(stage)),
    omitManagedFields: rule?.omitManagedFields ?? policy.omitManagedFields ?? false,
  }
}

/** Returns the rule's level, or undefined if it is invalid, in which case kube-apiserver rejects the policy. */
export const levelOfAuditRule = (rule: AuditRule | undefined): AuditLevel | undefined =>
  LEVELS.find(level => level === rule?.level)

/** Adds a request's events to a rule's outcome. The result shares no arrays with other outcomes. */
export function buildAuditOutcome(outcome: RuleOutcome, request: RequestAttributes): AuditOutcome {
  const { level, ruleIndex, omitStages, omitManagedFields } = outcome
  const events = listAuditEvents(level, omitStages, request)
  return { level, ruleIndex, omitStages: [...omitStages], omitManagedFields, events, dependsOn: [] }
}

/** Checks whether requests leave no event: the level is None, or both stages of an ordinary request are omitted. */
export const canDropRequests = ({ level, omitStages }: Pick<RuleOutcome, 'level' | 'omitStages'>): boolean =>
  level === 'None' || (omitStages.includes('RequestReceived') && omitStages.includes('ResponseComplete'))

/** Whether the request body and the response body are logged. */
interface Bodies {
  request: boolean
  response: boolean
}

/** Other verbs have no logged bodies: the stream of a watch, the data of a proxy. */
const BODIES_OF_VERBS: ReadonlyMap<string, Bodies> = new Map([
  ['get', { request: false, response: true }],
  ['list', { request: false, response: true }],
  ['create', { request: true, response: true }],
  ['update', { request: true, response: true }],
  ['patch', { request: true, response: true }],
  // The body is the DeleteOptions; kubectl and client-go always send them, other clients need not.
  ['delete', { request: true, response: true }],
  ['deletecollection', { request: true, response: true }],
])

const NO_BODIES: Bodies = { request: false, response: false }

/** Always served by an aggregated API server: kube-apiserver forwards them without reading the bodies. */
export const AGGREGATED_GROUPS: ReadonlySet<string> = new Set([
  'metrics.k8s.io',
  'custom.metrics.k8s.io',
  'external.metrics.k8s.io',
])

const RESPONSE_BODY: Bodies = { request: false, response: true }

/** Of the non-resource requests, only discovery answers with an API object. */
function isDiscovery({ verb, path }: RequestAttributes): boolean {
  const match = /^\/(?:api|apis(?:\/([^/]+)(\/[^/]+)?)?|api\/v1)\/?$/.exec(path)
  return verb === 'get' && match !== null && !(match[2] && AGGREGATED_GROUPS.has(match[1] ?? ''))
}

/** The bodies that level RequestResponse logs for a request that succeeds. A failed login is answered with a Status. */
function bodiesOf(request: RequestAttributes): Bodies {
  if (request.user === undefined) return RESPONSE_BODY
  if (!request.resourceRequest) return isDiscovery(request) ? RESPONSE_BODY : NO_BODIES
  if (LONG_RUNNING_SUBRESOURCES.has(request.subresource)) return NO_BODIES
  if (AGGREGATED_GROUPS.has(request.apiGroup)) return NO_BODIES
  return BODIES_OF_VERBS.get(request.verb) ?? NO_BODIES
}

/**
 * Returns the stages that a request passes through (WithAudit and WithFailedAuthenticationAudit in k8s.io/apiserver
 * pkg/endpoints/filters). Panic is excluded because normal requests never reach it.
 */
function stagesOf(request: RequestAttributes): readonly AuditStage[] {
  if (request.user === undefined) return ['ResponseStarted']
  if (isLongRunning(request)) return ['RequestReceived', 'ResponseStarted', 'ResponseComplete']
  return ['RequestReceived', 'ResponseComplete']
}

/**
 * The events of a request, in order. Only the last one has bodies, because they are known when the request is complete.
 */
export function listAuditEvents(
  level: AuditLevel,
  omitStages: readonly string[],
  request: RequestAttributes,
): AuditEvent[] {
  if (level === 'None') return []
  const bodies = level === 'Metadata' ? NO_BODIES : bodiesOf(request)
  const stages = stagesOf(request)
  return stages
    .filter(stage => !omitStages.includes(stage))
    .map(stage => ({
      stage,
      requestObject: bodies.request && stage === stages.at(-1),
      responseObject: bodies.response && level === 'RequestResponse' && stage === stages.at(-1),
    }))
}
