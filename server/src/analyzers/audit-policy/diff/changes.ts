import type { AuditOutcome } from '../../../api/explanation.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { listAuditOperations } from '../analysis/coverage/operations.ts'
import { createFullRequestSpace } from '../analysis/search/all-requests.ts'
import { buildMatchBoxes } from '../analysis/search/boxes.ts'
import { createCommonRequestSpace } from '../analysis/search/common-requests.ts'
import { type RequestVisitor, visitDistinctRequests } from '../analysis/search/distinct-requests.ts'
import { auditRuleMatches } from '../evaluate/conditions.ts'
import { buildAuditOutcome, outcomeOfAuditRule } from '../evaluate/evaluate.ts'
import { LEVELS, STAGES } from '../model/levels.ts'
import type { AuditPolicy, AuditRule } from '../model/model.ts'

/** A request that two policies record differently. */
export interface OutcomeChange {
  request: RequestAttributes
  before: AuditOutcome
  after: AuditOutcome
  /** The deciding rule of each policy, if there is one. */
  rules: readonly (AuditRule | undefined)[]
}

export type Policies = readonly [before: AuditPolicy, after: AuditPolicy]

const KINDS = ['resource', 'url'] as const

/**
 * Compares two policies, and returns one example request for each pair of deciding rules that log differently. An empty
 * result proves that the policies are equivalent. Returns undefined if the search reaches its limit.
 */
export function findOutcomeChanges(
  before: AuditPolicy,
  after: AuditPolicy,
  version: Minor,
): OutcomeChange[] | undefined {
  const policies = [before, after] as const
  const editedRules = changedRules(policies)
  const changes = new Map<string, OutcomeChange>()
  const visitor: RequestVisitor = {
    isWanted: rule => editedRules.has(rule),
    visit(request, rules) {
      const change = changeOf(policies, request, rules)
      if (change && !changes.has(pairOf(change))) changes.set(pairOf(change), change)
    },
  }
  const isComplete = KINDS.every(kind => {
    const flatRulesByPolicy = policies.map(({ rules }) => buildMatchBoxes(rules, kind, version))
    return visitDistinctRequests(flatRulesByPolicy, createFullRequestSpace(kind), visitor)
  })
  return isComplete ? [...changes.values()] : undefined
}

/**
 * Prepares changes for display. Replaces each example with a well-known operation or a common request where possible,
 * and sorts changes that lose events first.
 */
export function withTypicalExamples(
  changes: readonly OutcomeChange[],
  policies: Policies,
  version: Minor,
): OutcomeChange[] {
  const pendingChanges = new Map(changes.map(change => [pairOf(change), change]))
  const typicalChanges: OutcomeChange[] = []
  const editedRules = changedRules(policies)
  const collectPendingRules = () => new Set([...pendingChanges.values()].flatMap(({ rules }) => rules))
  let pendingRules = collectPendingRules()
  const visitor: RequestVisitor = {
    isWanted: rule => editedRules.has(rule) && pendingRules.has(rule),
    visit(request, rules) {
      const change = changeOf(policies, request, rules)
      if (!change || !pendingChanges.delete(pairOf(change))) return
      typicalChanges.push(change)
      pendingRules = collectPendingRules()
    },
  }
  for (const { request } of listAuditOperations().flatMap(({ requests }) => requests)) {
    const rules = policies.map(policy => policy.rules.find(rule => auditRuleMatches(rule, request, version)))
    visitor.visit(request, rules)
  }
  for (const kind of KINDS) {
    const flatRulesByPolicy = policies.map(({ rules }) => buildMatchBoxes(rules, kind, version))
    visitDistinctRequests(flatRulesByPolicy, createCommonRequestSpace(kind, version), visitor)
  }
  return [...typicalChanges, ...pendingChanges.values()].sort((a, b) => lossOf(b) - lossOf(a))
}

/**
 * Returns the rules that are not in a common subsequence of the two policies. Only these need to be searched: if
 * unchanged rules decide a request in both policies, they are the same rule.
 */
function changedRules([before, after]: Policies): ReadonlySet<AuditRule | undefined> {
  const textsOf = (policy: AuditPolicy) =>
    policy.rules.map(rule => JSON.stringify([policy.omitStages, policy.omitManagedFields, serializeAuditRule(rule)]))
  const oldTexts = textsOf(before)
  const newTexts = textsOf(after)
  const unpairedRules = new Set<AuditRule | undefined>([...before.rules, ...after.rules])
  let searchStart = 0
  for (const [oldIndex, text] of oldTexts.entries()) {
    const newIndex = newTexts.indexOf(text, searchStart)
    if (newIndex < 0) continue
    unpairedRules.delete(before.rules[oldIndex])
    unpairedRules.delete(after.rules[newIndex])
    searchStart = newIndex + 1
  }
  return unpairedRules
}

export const serializeAuditRule = (rule: AuditRule): string =>
  JSON.stringify([
    rule.level,
    rule.users,
    rule.userGroups,
    rule.verbs,
    rule.namespaces,
    rule.nonResourceURLs,
    rule.omitStages,
    rule.omitManagedFields,
    rule.incomplete,
    rule.resources.map(({ group, resources, resourceNames }) => [group, resources, resourceNames]),
  ])

export function changeOf(
  policies: Policies,
  request: RequestAttributes,
  rules: readonly (AuditRule | undefined)[],
): OutcomeChange | undefined {
  const recorded = (i: 0 | 1) => buildAuditOutcome(outcomeOfAuditRule(policies[i], rules[i]), request)
  const change = { request, rules, before: recorded(0), after: recorded(1) }
  return isSameRecord(change) ? undefined : change
}

export const pairOf = ({ before, after }: OutcomeChange): string => `${before.ruleIndex} ${after.ruleIndex}`

const lossOf = ({ before, after }: OutcomeChange): number =>
  after.events?.length === 0 ? 2 : Math.sign(LEVELS.indexOf(before.level) - LEVELS.indexOf(after.level))

/** Describes a difference that the levels do not show: omitted stages or managed fields. */
export function describeOutcomeDetail({ before, after }: OutcomeChange): string | undefined {
  if (after.level !== 'None' && after.events?.length === 0) return 'no event, because all stages are omitted'
  if (before.level !== after.level) return undefined
  const stages = STAGES.flatMap(stage => {
    const [had, has] = [before, after].map(({ events = [] }) => events.some(event => event.stage === stage))
    return had === has ? [] : [`${has ? 'an' : 'no'} event at ${stage}`]
  })
  return stages.join(' and ') || `${after.omitManagedFields ? 'no ' : ''}managed fields`
}

/** Checks whether both outcomes log the same events. omitManagedFields only matters if an object's body is logged. */
function isSameRecord({ before: oldOutcome, after: newOutcome, request }: OutcomeChange): boolean {
  const oldEvents = oldOutcome.events ?? []
  const newEvents = newOutcome.events ?? []
  if (oldEvents.length === 0 && newEvents.length === 0) return true
  const hasBody =
    request.resourceRequest &&
    request.user !== undefined &&
    oldEvents.some(event => event.requestObject || event.responseObject)
  return (
    oldOutcome.level === newOutcome.level &&
    JSON.stringify(oldEvents) === JSON.stringify(newEvents) &&
    (!hasBody || oldOutcome.omitManagedFields === newOutcome.omitManagedFields)
  )
}
