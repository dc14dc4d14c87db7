import type { AuditOutcome } from '../../api/explanation.ts'
import type { ApiRequest } from '../../api/request.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { capital, numbersOf } from '../../base/wording.ts'
import type { Minor } from '../../kubernetes/version.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { normalizeRequest, type RequestAttributes } from '../../request/normalize.ts'
import { DEFAULT_USER_NOTE, isDefaultUser } from '../../request/user.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { CAVEATS } from '../audit-caveats.ts'
import type { ExplanationDraft } from '../explanation.ts'
import { formatShortList, quoteIfNeeded } from '../quoting.ts'
import { hasConditions } from '../truth.ts'
import { isUncertain, ruleAnswer } from './evaluate/answer.ts'
import { ruleMatches } from './evaluate/conditions.ts'
import { levelOf, outcomeFor, ruleOutcome } from './evaluate/evaluate.ts'
import type { AuditPolicy, AuditRule } from './model.ts'
import { matchStep, otherStep, unreachedSteps } from './trace/steps.ts'
import { eventsInWords } from './trace/writes.ts'

/**
 * Which rule decides for a request, and why the rules before it do not: a step for each of them, and one for all rules
 * after it. A rule that fails only one condition, a near miss, has a step for each of its conditions. If the result
 * depends on a template, the outcome is that of the first rule that certainly matches. `rejection` is why
 * kube-apiserver does not start with the policy, if it does not.
 */
export function explainPolicy(
  policy: AuditPolicy,
  object: KubernetesObject,
  request: ApiRequest,
  version: Minor,
  rejection?: string,
): ExplanationDraft {
  const attributes = normalizeRequest(request)
  const rule = policy.rules.find(one => !one.incomplete && ruleMatches(one, attributes, version))
  const open = uncertainRules(policy).filter(
    one => one.index < (rule?.index ?? policy.rules.length) && hasConditions(ruleAnswer(one, attributes, version)),
  )
  const outcome = outcomeFor(ruleOutcome(policy, rule), attributes)
  const decision = { policy, open, rule, outcome, attributes, template: object.document.template, rejection }
  return {
    kind: 'audit-policy',
    object,
    verdict: () => [verdictOf(decision), ...userNote(request)].join('. '),
    outcome: { ...outcome, dependsOn: dependenciesOf(decision) },
    trace: () => [
      ...policy.rules.slice(0, rule?.index).map(other => otherStep(other, attributes, version)),
      ...(rule
        ? [matchStep(rule, outcome, attributes, version), ...unreachedSteps(policy.rules.slice(rule.index + 1), object)]
        : []),
    ],
  }
}

/** All others certainly match a request or not, and there can be thousands. */
const uncertainRules = memoizeByObject(({ rules }: AuditPolicy) => rules.filter(isUncertain))

/** Notes about the user in the verdict: [] if the request names one. */
function userNote(request: ApiRequest): string[] {
  if (request.user === null)
    return ['Authentication failed: there is no user, and rules with users or userGroups never match']
  if (request.actingAs)
    return [`Audit sees the sender, not ${quoteIfNeeded(request.actingAs.name)}: in kubectl, --as means impersonation`]
  if (isDefaultUser(request)) return [DEFAULT_USER_NOTE]
  return []
}

/** The result after all rules have been compared with the request. */
interface PolicyDecision {
  policy: AuditPolicy
  /** The earlier rules that may match, depending on what is filled in. */
  open: readonly AuditRule[]
  /** The first rule that certainly matches. */
  rule: AuditRule | undefined
  outcome: AuditOutcome
  attributes: RequestAttributes
  /** Whether the file is a template. */
  template: boolean
  rejection: string | undefined
}

function dependenciesOf({ policy, open, rule, template, rejection }: PolicyDecision): string[] {
  const rules = [...open, ...(rule && hasPlaceholder(rule.level) ? [rule] : [])].map(({ index }) => index)
  const cause = template ? 'template values' : 'unreadable text'
  return [
    rules.length > 0 && `${cause} in ${rules.length > 1 ? 'rules' : 'rule'} ${numbersOf(rules)}`,
    rules.length === 0 && policy.incomplete && (template ? CAVEATS.added : CAVEATS.unreadable),
    rejection !== undefined && CAVEATS.rejected,
  ].filter(gap => gap !== false)
}

/** "Metadata by rule 6 of 9: RequestReceived, ResponseComplete; no bodies" */
function verdictOf(decision: PolicyDecision): string {
  const { policy, rule, rejection } = decision
  const answer = withGaps(decision)
  // These two answers already say why the policy is rejected.
  const isSaid = policy.rules.length === 0 || (rule !== undefined && !levelOf(rule) && !hasPlaceholder(rule.level))
  if (rejection === undefined || isSaid) return answer
  return `kube-apiserver rejects the policy (${rejection}). As written: ${answer}`
}

function withGaps(decision: PolicyDecision): string {
  const { policy, open } = decision
  const answer = decided(decision)
  if (open.length === 0 && !policy.incomplete) return capital(answer)
  const cause = decision.template ? 'Depends on template values' : 'Part of the policy is unreadable'
  return `${cause}; ${open.length === 0 ? 'as written,' : `${ruleNumbers(open.map(({ index }) => index + 1))} may match, otherwise`} ${answer}`
}

function decided({ policy, rule, outcome, attributes }: PolicyDecision): string {
  const count = policy.rules.length
  if (count === 0) return 'the policy has no rules, so kube-apiserver rejects it'
  if (rule === undefined) return 'no rule matches: nothing is logged'
  const by = `rule ${rule.index + 1} of ${count}`
  if (levelOf(rule) === undefined) return unknownLevel(rule, by)
  if (outcome.level === 'None') return `None by ${by}: nothing is logged`
  if ([...policy.omitStages, ...rule.omitStages].some(hasPlaceholder))
    return `${outcome.level} by ${by}: the stages depend on template values`
  return `${outcome.level} by ${by}: ${eventsInWords(outcome, attributes)}`
}

function unknownLevel({ level }: AuditRule, by: string): string {
  if (hasPlaceholder(level)) return `${by} matches, at a level from the template`
  if (level === '') return `${by} matches, but kube-apiserver rejects the policy: the rule has no level`
  return `${by} matches, but kube-apiserver rejects the policy: ${quoteIfNeeded(level)} is not a level`
}

const ruleNumbers = (numbers: readonly number[]): string =>
  `rule${numbers.length > 1 ? 's' : ''} ${formatShortList(numbers.map(String))}`
