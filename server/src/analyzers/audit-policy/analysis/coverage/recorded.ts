import { memoizeByObject, once } from '../../../../base/memoize.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { normalizeRequest } from '../../../../request/model/normalize.ts'
import { mainRequest, parseRequest } from '../../../../request/parse-request.ts'
import { hasTemplatedConditions } from '../../evaluate/answer.ts'
import { CONDITIONS } from '../../evaluate/conditions.ts'
import { compileAuditRules, outcomeOfAuditRule, type RuleOutcome } from '../../evaluate/evaluate.ts'
import type { AuditPolicy, AuditRule } from '../../model/model.ts'
import { listAuditOperations, listEquivalentRequests, type Operation, type TypicalRequest } from './operations.ts'
import { createRequestSearch, type Interest } from './reaching-requests.ts'

export interface RecordedOperation {
  operation: Operation
  request: TypicalRequest
  outcome: RuleOutcome
}

/** Each typical or equivalent request, with its operation. */
export const listOperationRequests = once(() =>
  listAuditOperations().flatMap(operation =>
    listEquivalentRequests(operation).map(request => ({ operation, request })),
  ),
)

/** Evaluates the policy for each sample request of each operation. */
function recordedOperations(policy: AuditPolicy, version: Minor): RecordedOperation[] {
  const evaluate = compileAuditRules(policy, version)
  return listOperationRequests().map(({ operation, request }) => ({
    operation,
    request,
    outcome: evaluate(request.request),
  }))
}

const isCatchAll = (rule: AuditRule): boolean => CONDITIONS.every(({ name }) => rule[name].length === 0)

/**
 * Checks whether the rule drops requests because of a mistake that has its own diagnostic: an unknown level, a
 * misspelled condition, or a catch-all rule that is not last.
 */
const isMistaken = (rule: AuditRule | undefined, last: number): boolean =>
  rule !== undefined &&
  (rule.level !== 'None' || rule.hasMisspelledKey === true || (rule.index < last && isCatchAll(rule)))

/** Finds important requests that the policy does not log, grouped by the index of the deciding rule. */
export function findBlindSpots(policy: AuditPolicy, version: Minor) {
  const logsAll = policy.rules.some(isCatchAll) && policy.rules.every(({ level }) => level !== 'None')
  const unloggedOperations = (logsAll ? [] : recordedOperations(policy, version)).filter(
    ({ operation, outcome: { level, ruleIndex } }) =>
      operation.isBlindSpot && level === 'None' && !isMistaken(policy.rules[ruleIndex], policy.rules.length - 1),
  )
  return Map.groupBy(
    unloggedOperations.filter(({ outcome }) => isCertain(policy, outcome)),
    ({ outcome }) => outcome.ruleIndex,
  )
}

/**
 * Finds the operations that each of `rules` decides, for any user, namespace and name. `isComplete` is false if the
 * search reached its limit.
 */
export function findDecidedOperations(
  policy: AuditPolicy,
  rules: readonly AuditRule[],
  interest: Interest,
  version: Minor,
) {
  const search = createRequestSearch(policy.rules, interest, version)
  const byRule = rules.map(rule => {
    const outcome = outcomeOfAuditRule(policy, rule)
    const requests = isCertain(policy, outcome) ? search.find([rule], listEarlierRules(policy, rule)) : []
    return { rule, operations: requests.map(request => ({ ...request, outcome })) }
  })
  return { byRule, isComplete: search.isComplete() }
}

/** Returns the rules before `rule`, or all rules for the requests that none matches. */
export const listEarlierRules = ({ rules }: AuditPolicy, rule: AuditRule | undefined): readonly AuditRule[] =>
  rule ? rules.slice(0, rules.indexOf(rule)) : rules

const firstUncertain = memoizeByObject((rules: AuditPolicy['rules']): number => rules.findIndex(hasTemplatedConditions))

/** Checks that no rule up to and including the deciding rule has templated conditions. */
function isCertain({ rules }: AuditPolicy, { ruleIndex }: RuleOutcome): boolean {
  const firstUnknown = firstUncertain(rules)
  return firstUnknown < 0 || (ruleIndex >= 0 && ruleIndex < firstUnknown)
}

/** Writes with which an attacker could use a system component's stolen credential against the whole cluster. */
const SYSTEM_CHANGES = [
  {
    what: 'changes by service accounts in kube-system',
    text: 'create clusterrolebindings.rbac.authorization.k8s.io --as system:serviceaccount:kube-system:default',
  },
  { what: 'changes by nodes', text: 'create serviceaccounts/token web -n shop --as system:node:worker-1' },
]

const systemChanges = once(() =>
  SYSTEM_CHANGES.flatMap(change => {
    const request = mainRequest(parseRequest(change.text))
    return request ? [{ ...change, request: normalizeRequest(request) }] : []
  }),
)

/** Rules that drop changes by components of the cluster, with one example for each. */
export function findDroppedSystemChanges(policy: AuditPolicy, version: Minor) {
  const evaluate = compileAuditRules(policy, version)
  const dropped = systemChanges().flatMap(change => {
    const outcome = evaluate(change.request)
    const rule = isCertain(policy, outcome) ? policy.rules[outcome.ruleIndex] : undefined
    return rule?.level === 'None' && !isMistaken(rule, policy.rules.length - 1) ? [{ ...change, rule }] : []
  })
  return dropped.filter(({ rule }, i) => dropped.findIndex(otherChange => otherChange.rule === rule) === i)
}
