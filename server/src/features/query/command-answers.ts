import type { AnalyzerId, ExplanationDraft } from '../../analyzers/contract/explanation.ts'
import type { Request } from '../../api/request.ts'
import { formatRequestTitle } from '../../request/line/format-request.ts'

export interface RequestAnswers<E = ExplanationDraft> {
  request: Request
  explanations: E[]
}

/** The answers to all requests that a kubectl command sends. `main` is the index of its primary request. */
export interface CommandAnswers<E> {
  answers: RequestAnswers<E>[]
  main: number
}

/**
 * Moves audit answers from a request that is only an authorization check to the HTTP request that triggers it
 * (`sentAs`). The authorization check is dropped if it has no other answers. `main` is the index of the command's main
 * request, and is adjusted to the new list.
 */
export function moveAuditToSentRequests<E extends { kind: AnalyzerId }>(
  requestAnswers: readonly RequestAnswers<E>[],
  main = 0,
): CommandAnswers<E> {
  const parts = requestAnswers.map((answer): RequestAnswers<E>[] => {
    const { request, explanations } = answer
    const httpRequest = 'verb' in request ? request.sentAs : undefined
    const auditExplanations = explanations.filter(({ kind }) => kind === 'audit-policy')
    if (!httpRequest || auditExplanations.length === 0) return [answer]
    const isListed = requestAnswers.some(
      listed => formatRequestTitle(listed.request) === formatRequestTitle(httpRequest),
    )
    return [
      { request, explanations: explanations.filter(explanation => !auditExplanations.includes(explanation)) },
      { request: httpRequest, explanations: isListed ? [] : auditExplanations },
    ].filter(part => part.explanations.length > 0)
  })
  return { answers: parts.flat(), main: parts.slice(0, main).flat().length }
}
