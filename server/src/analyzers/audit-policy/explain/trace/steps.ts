import type { AuditOutcome } from '../../../../api/explanation.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { hasEncryptedValues, type KubernetesObject } from '../../../../objects/object.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { spanOfPlace } from '../../../../yaml/locate.ts'
import { atEntry, atValue } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { type StepDraft, truthToStepResult } from '../../../contract/explanation.ts'
import { hasConditions, nameUnknownParts } from '../../../contract/truth.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import { evaluateAuditRule, isScopeMismatch } from '../../evaluate/answer.ts'
import { levelOfAuditRule } from '../../evaluate/evaluate.ts'
import { LEVELS } from '../../model/levels.ts'
import type { AuditRule } from '../../model/model.ts'
import type { ConditionResult, Failed } from './condition-result.ts'
import { evaluateAuditConditions } from './conditions.ts'
import { failedConditionLabel, formatConditionMatch, formatFailureCause } from './reasons.ts'
import { formatAuditEvents } from './writes.ts'

/** Builds the trace step for a rule that does not or may not match. The step points at the failing condition. */
export function buildUnmatchedRuleStep(
  rule: AuditRule,
  request: RequestAttributes,
  version: Minor,
  object: KubernetesObject,
): StepDraft {
  const label = ruleLabel(rule)
  const unknownParts = nameUnknownParts(object)
  const answer = evaluateAuditRule(rule, request, version)
  const evaluations = evaluateAuditConditions(rule, request, version)
  const failures = evaluations.filter(isFailed)
  const mainFailure = failures.find(failure => failure.answer === false) ?? failures[0]
  if (mainFailure === undefined || (hasConditions(answer) && rule.incomplete)) {
    return {
      role: 'rule',
      label,
      result: 'depends',
      reason:
        object.document.template || hasEncryptedValues(object)
          ? `depends on ${unknownParts} or an unreadable part`
          : 'depends on an unreadable part',
      at: atEntry(rule.path),
    }
  }
  const step: StepDraft = {
    role: 'rule',
    label,
    result: truthToStepResult(answer),
    reason: formatFailureCause(mainFailure, hasEncryptedValues(object)),
    brief: formatFailureCause(mainFailure, hasEncryptedValues(object)),
    at: atValue(mainFailure.at),
  }
  if (!isNearMiss(failures, evaluations, request)) return step
  const steps = evaluations.length > 1 ? { steps: evaluations.map(conditionStep) } : {}
  return { ...step, reason: `${step.reason} (near miss)`, near: true, ...steps }
}

/** The step of the rule that decides: why each condition matches, and what is logged. */
export function buildDecidingRuleStep(
  rule: AuditRule,
  outcome: AuditOutcome,
  request: RequestAttributes,
  version: Minor,
): StepDraft {
  const conditionSteps = evaluateAuditConditions(rule, request, version).map(conditionStep)
  const eventSteps = levelOfAuditRule(rule) === undefined ? [] : [writesStep(rule, outcome, request, version)]
  return {
    role: 'rule',
    label: ruleLabel(rule),
    result: 'match',
    reason: formatLevel(rule),
    at: atEntry(rule.path),
    steps: [...conditionSteps, ...eventSteps],
  }
}

function formatLevel({ level }: AuditRule): string {
  if (hasPlaceholder(level)) return 'at a level from the template'
  return LEVELS.some(known => known === level) ? level : `without a known level (${quoteIfNeeded(level)})`
}

/**
 * Builds a single trace step that spans all rules after the deciding rule. It names the first later rule that would
 * also match.
 */
export function buildUnreachedRuleSteps(
  rules: readonly AuditRule[],
  isMatch: (rule: AuditRule) => boolean,
  { document }: KubernetesObject,
): StepDraft[] {
  const [first] = rules
  const last = rules.at(-1)
  if (first === undefined || last === undefined) return []
  const until = last.index - first.index > 1 ? 'to' : 'and'
  const label = first === last ? ruleLabel(first) : `rules ${first.index + 1} ${until} ${last.index + 1}`
  const { start } = spanOfPlace(document.root, atEntry(first.path))
  const { end } = spanOfPlace(document.root, atEntry(last.path))
  // With aliases, the last rule can be above the first.
  const at = start < end ? { ...atEntry(first.path), span: { start, end } } : atEntry(first.path)
  return [
    { role: 'rule', label, result: 'not-reached', reason: describeUnreachedRules(rules, rules.find(isMatch)), at },
  ]
}

function describeUnreachedRules(rules: readonly AuditRule[], nextMatch: AuditRule | undefined): string {
  if (!nextMatch) return 'not reached'
  return rules.length === 1 ? 'not reached, but would match' : `not reached, but ${ruleLabel(nextMatch)} would match`
}

const ruleLabel = (rule: AuditRule): string => `rule ${rule.index + 1}`

function writesStep(rule: AuditRule, outcome: AuditOutcome, request: RequestAttributes, version: Minor): StepDraft {
  const reason = outcome.level === 'None' ? 'nothing' : formatAuditEvents(outcome, request, version)
  return { label: 'writes', result: 'match', reason, at: atValue([...rule.path, 'level']) }
}

function conditionStep(evaluation: ConditionResult): StepDraft {
  const at = atValue(evaluation.at)
  if (isFailed(evaluation)) {
    const result = truthToStepResult(evaluation.answer)
    return { label: failedConditionLabel(evaluation), result, reason: formatFailureCause(evaluation), at }
  }
  return { label: evaluation.condition, result: 'match', reason: formatConditionMatch(evaluation), at }
}

const isFailed = (evaluation: ConditionResult): evaluation is Failed => evaluation.answer !== true

/** Only one condition keeps the rule from matching, and a request of the same kind could meet it. */
function isNearMiss(
  failures: readonly Failed[],
  results: readonly ConditionResult[],
  request: RequestAttributes,
): boolean {
  const [failure, ...otherFailures] = failures
  if (failure?.answer !== false || otherFailures.length > 0 || isScopeMismatch(failure.condition, request)) return false
  // A rule for other resources or URLs is about something else, even if its verbs and users match.
  const failsOnResourceOrUrl = failure.condition === 'resources' || failure.condition === 'nonResourceURLs'
  return isNear(failure) || (results.length > 1 && !failsOnResourceOrUrl)
}

/** Only the subresource, the group or the name of the resource differs, or the end of the URL. */
function isNear({ condition, cause }: Failed): boolean {
  if (condition === 'nonResourceURLs' && cause.type === 'not-listed')
    return cause.wanted.some(url => url.split('/')[1] === cause.had.split('/')[1])
  return cause.type === 'name' || ('near' in cause && cause.near)
}
