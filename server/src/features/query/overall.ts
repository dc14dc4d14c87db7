import type { ExplanationDraft } from '../../analyzers/explanation.ts'
import type { Explanation, RbacOutcome, VerdictWord } from '../../api/explanation.ts'
import type { ApiRequest, Request } from '../../api/request.ts'
import { formatRequestTitle } from '../../request/format-request.ts'
import { EXISTS, IS_NEW } from '../../request/kubectl/commands.ts'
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
 * Returns the overall verdict for a kubectl command with several requests. `main` is the index of its primary request.
 */
export function summarizeCommand(answers: CommandAnswers, main = 0): Overall {
  const verdicts = answers.map(listRbacVerdicts)
  if (verdicts.filter(({ length }) => length > 0).length < 2) return { deciding: main }
  const { deciding, failure, condition } = decideCommand(answers, main)
  if (failure) return { deciding, text: formatFailure(failure, condition), ...(condition && { condition }) }
  const dispensable = verdicts.findIndex(words => words.some(word => word !== 'Allowed'))
  const request = answers[dispensable]?.request
  return request
    ? { deciding: main, text: `Allowed: the command also works without ${formatRequestTitle(request)}` }
    : { deciding: main, text: `Allowed: all ${answers.length} requests` }
}

/**
 * Formats why a command fails. A post-authorization check, such as escalation prevention, applies to any write, so the
 * verb is shown as "write".
 */
function formatFailure({ verdict, check, request }: Failure, condition: string | undefined): string {
  const cause = check ? `${verdict} ${verdict === 'Denied' ? 'by' : 'on'} ${check}` : verdict
  const start = condition ? `Depends on whether ${condition}. If so, ${cause.toLowerCase()}` : cause
  const title = formatRequestTitle(check ? { ...request, verb: 'write', name: request.body?.name ?? '' } : request)
  return `${start}: ${title}`
}

interface Failure {
  index: number
  request: ApiRequest
  verdict: VerdictWord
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
 * Finds the request that decides a command. A command fails if any required request is denied. A certain failure takes
 * precedence over a conditional failure.
 */
export function decideCommand(answers: CommandAnswers, main = 0): Decision {
  const denied = listFailures(answers, 'Denied')
  const certain = denied.find(failure => !failure.request.onlyIf || findFailureInOtherState(failure, denied))
  const failures = [...denied, ...listFailures(answers, 'Depends')]
  const first = certain ?? failures[0]
  if (!first) return { deciding: main }
  const otherFailure = findFailureInOtherState(first, failures)
  const isAlways = otherFailure?.verdict === first.verdict
  // Prefer the failure of a post-authorization check, because granting the missing verb would only run into that check
  // next.
  const failure = isAlways && otherFailure.check && !first.check ? otherFailure : first
  return { deciding: failure.index, failure, ...(!isAlways && { condition: first.request.onlyIf }) }
}

const listFailures = (answers: CommandAnswers, verdict: VerdictWord): Failure[] =>
  answers.flatMap((answer, index) => {
    const { request, explanations } = answer
    if (!('verb' in request) || request.isOptional || !listRbacVerdicts(answer).includes(verdict)) return []
    const [check] = explanations.flatMap(({ kind, outcome }) => (kind === 'rbac' && outcome.check) || [])
    return [{ index, request, verdict, check }]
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
