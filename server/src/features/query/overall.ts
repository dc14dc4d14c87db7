import type { ExplanationDraft } from '../../analyzers/contract/explanation.ts'
import { formatHeadline } from '../../api/answer-notes.ts'
import type { Explanation, RbacOutcome, VerdictWord } from '../../api/explanation.ts'
import type { ApiRequest, Request } from '../../api/request.ts'
import { EXISTS, IS_NEW } from '../../request/kubectl/commands.ts'
import { formatRequestTitle } from '../../request/line/format-request.ts'
import { isDefaultUser } from '../../request/model/user.ts'
import { chooseVerdictWord } from './verdict.ts'

/** The answer for a command that sends several requests. */
export interface Overall {
  /** The index of the request that the answer is about: the first one that fails, or else the main one. */
  deciding: number
  /**
   * The summary, such as "Denied: patch deployments.apps/scale web in shop · alice". Undefined if fewer than two
   * requests have an RBAC verdict.
   */
  text?: string
  /** Set if the command only fails in a certain cluster state, such as "the object exists". */
  condition?: string
}

type CommandAnswers = readonly { request: Request; explanations: readonly (Explanation | ExplanationDraft)[] }[]

/**
 * Returns the overall RBAC verdict for a kubectl command, such as "Allowed: all 3 requests", and the index of the
 * deciding request. There is no summary text if fewer than two requests have a verdict.
 */
export function summarizeCommand(answers: CommandAnswers, mainIndex = 0): Overall {
  const verdicts = answers.map(listRbacVerdicts)
  if (verdicts.filter(({ length }) => length > 0).length < 2 || answers.some(isAuditQuestion))
    return { deciding: mainIndex }
  const { deciding, failure, condition } = decideCommand(answers, mainIndex)
  if (failure) return { deciding, text: formatFailure(failure, condition), ...(condition && { condition }) }
  const optionalRequestIndex = verdicts.findIndex(words => words.some(word => word !== 'Allowed'))
  const request = answers[optionalRequestIndex]?.request
  return request
    ? { deciding: mainIndex, text: `Allowed: the command also works without ${formatRequestTitle(request)}` }
    : { deciding: mainIndex, text: `Allowed: all ${answers.length} requests` }
}

export const isForAnyUser = (request: Request): boolean =>
  'verb' in request && !request.actingAs && isDefaultUser(request)

/** A request without a user is a question for the audit policy, so RBAC's verdict on "any user" must not lead. */
const isAuditQuestion = ({ request, explanations }: CommandAnswers[number]): boolean =>
  isForAnyUser(request) && explanations[0]?.kind === 'audit-policy'

/**
 * Formats why a command fails. A post-authorization check, such as escalation prevention, applies to any write, so the
 * verb is shown as "write".
 */
function formatFailure({ verdict, headline, check, request }: Failure, condition: string | undefined): string {
  const cause = check ? `${verdict} ${verdict === 'Denied' ? 'by' : 'on'} ${check}` : headline
  const start = condition ? `Depends on whether ${condition}. If so, ${cause.toLowerCase()}` : cause
  const title = formatRequestTitle(check ? { ...request, verb: 'write', name: request.body?.name ?? '' } : request)
  return `${start}: ${title}`
}

interface Failure {
  index: number
  request: ApiRequest
  verdict: VerdictWord
  /** "Denied by these files" */
  headline: string
  check: RbacOutcome['check']
}

interface Decision {
  /** The index of the first request that makes the command fail, or else of the main one. */
  deciding: number
  failure?: Failure
  /** The command only fails in this state of the cluster. */
  condition?: string
}

/**
 * Finds the request that makes a kubectl command fail, or else returns `mainIndex`. Some requests are only sent in one
 * state (`onlyIf`): "apply" patches an existing object, and creates a missing one. A denial is certain, and takes
 * precedence, if its request is always sent or if both states are denied.
 */
export function decideCommand(answers: CommandAnswers, mainIndex = 0): Decision {
  const denials = listFailures(answers, 'Denied')
  const certainDenial = denials.find(failure => !failure.request.onlyIf || findFailureInOtherState(failure, denials))
  const failures = [...denials, ...listFailures(answers, 'Depends')]
  const firstFailure = certainDenial ?? failures[0]
  if (!firstFailure) return { deciding: mainIndex }
  const otherFailure = findFailureInOtherState(firstFailure, failures)
  const failsInBothStates = otherFailure?.verdict === firstFailure.verdict
  // Prefer the failure of a post-authorization check, because granting the missing verb would only run into that check
  // next.
  const failure = failsInBothStates && otherFailure.check && !firstFailure.check ? otherFailure : firstFailure
  return { deciding: failure.index, failure, ...(!failsInBothStates && { condition: firstFailure.request.onlyIf }) }
}

const listFailures = (answers: CommandAnswers, verdict: VerdictWord): Failure[] =>
  answers.flatMap((answer, index) => {
    const { request, explanations } = answer
    if (!('verb' in request) || request.isOptional || !listRbacVerdicts(answer).includes(verdict)) return []
    const explanation = explanations.find(({ kind }) => kind === 'rbac')
    if (explanation?.kind !== 'rbac') return []
    const headline = formatHeadline('word' in explanation ? explanation : chooseVerdictWord(explanation))
    return [{ index, request, verdict, headline, check: explanation.outcome.check }]
  })

const findFailureInOtherState = ({ request }: Failure, failures: readonly Failure[]): Failure | undefined =>
  failures.find(failure => isUpdateOrCreatePair(request, failure.request))

/**
 * Checks whether two requests are the branches of one write: `change` is sent if the object exists, and `create` if it
 * does not.
 */
const isUpdateOrCreatePair = (change: ApiRequest, create: ApiRequest): boolean =>
  change.onlyIf === EXISTS &&
  create.onlyIf === IS_NEW &&
  (['apiGroup', 'resource', 'namespace'] as const).every(key => change[key] === create[key])

const listRbacVerdicts = ({ explanations }: CommandAnswers[number]): VerdictWord[] =>
  explanations.flatMap(explanation => (explanation.kind === 'rbac' ? chooseVerdictWord(explanation).word : []))
