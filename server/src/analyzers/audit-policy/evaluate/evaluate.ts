import type { AuditEvent, AuditLevel, AuditOutcome, AuditStage } from '../../../api/explanation.ts'
import type { ApiRequest } from '../../../api/request.ts'
import { memoize } from '../../../base/memoize.ts'
import { isLongRunning, LONG_RUNNING_SUBRESOURCES } from '../../../kubernetes/long-running.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { normalizeRequest, type RequestAttributes } from '../../../request/normalize.ts'
import { LEVELS, STAGES } from '../levels.ts'
import type { AuditPolicy, AuditRule } from '../model.ts'
import { auditRuleMatches } from './conditions.ts'

/** What kube-apiserver does with a request. */
export type Evaluate = (request: ApiRequest) => AuditOutcome

/** Values that a template fills in match nothing here; explainPolicy shows what depends on them. */
export function compileAuditPolicy(policy: AuditPolicy, version: Minor): Evaluate {
  const decide = compileAuditRules(policy, version)
  return request => {
    const attributes = normalizeRequest(request)
    return buildAuditOutcome(decide(attributes), attributes)
  }
}

/** The same without the events, which is much faster. Requests that match the same rule share their outcome. */
export function compileAuditRules(policy: AuditPolicy, version: Minor): (request: RequestAttributes) => RuleOutcome {
  const outcomeOf = memoize((rule: AuditRule | undefined) => outcomeOfAuditRule(policy, rule))
  return request => outcomeOf(policy.rules.find(rule => auditRuleMatches(rule, request, version)))
}

/** The part of an outcome that depends only on the matching rule. */
export type RuleOutcome = Omit<AuditOutcome, 'events' | 'dependsOn'>

/**
 * EvaluatePolicyRule of k8s.io/apiserver pkg/audit/policy/checker.go, once the rule is found: the omitted stages are
 * those of the policy and the rule together, and omitManagedFields of the rule overrides that of the policy. Without a
 * rule nothing is logged, but the outcome still has the two settings of the policy.
 */
export function outcomeOfAuditRule(policy: AuditPolicy, rule: AuditRule | undefined): RuleOutcome {
  return {
    level: levelOfAuditRule(rule) ?? 'None',
    ruleIndex: rule?.index ?? -1,
    omitStages: STAGES.filter(stage => policy.omitStages.includes(stage) || rule?.omitStages.includes(stage)),
    omitManagedFields: rule?.omitManagedFields ?? policy.omitManagedFields ?? false,
  }
}

/** undefined for an unknown level, with which kube-apiserver rejects the policy. */
export const levelOfAuditRule = (rule: AuditRule | undefined): AuditLevel | undefined =>
  LEVELS.find(level => level === rule?.level)

/** The outcome of one request, which shares no lists with other outcomes. */
export function buildAuditOutcome(outcome: RuleOutcome, request: RequestAttributes): AuditOutcome {
  const { level, ruleIndex, omitStages, omitManagedFields } = outcome
  const events = listAuditEvents(level, omitStages, request)
  return { level, ruleIndex, omitStages: [...omitStages], omitManagedFields, events, dependsOn: [] }
}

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
 * The stages of a request (WithAudit and WithFailedAuthenticationAudit of k8s.io/apiserver
 * pkg/endpoints/filters). Panic is omitted, because no request has it normally.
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
