import type { AnalyzerId, ExplanationDraft } from '../../analyzers/explanation.ts'
import type { Request } from '../../api/request.ts'
import { formatRequestTitle } from '../../request/format-request.ts'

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
 * (`sentAs`). The authorization check is dropped if it has no other answers.
 */
export function moveAuditToSentRequests<E extends { kind: AnalyzerId }>(
  answered: readonly RequestAnswers<E>[],
  main = 0,
): CommandAnswers<E> {
  const parts = answered.map((answer): RequestAnswers<E>[] => {
    const { request, explanations } = answer
    const sent = 'verb' in request ? request.sentAs : undefined
    const audited = explanations.filter(({ kind }) => kind === 'audit-policy')
    if (!sent || audited.length === 0) return [answer]
    const isListed = answered.some(listed => formatRequestTitle(listed.request) === formatRequestTitle(sent))
    return [
      { request, explanations: explanations.filter(explanation => !audited.includes(explanation)) },
      { request: sent, explanations: isListed ? [] : audited },
    ].filter(part => part.explanations.length > 0)
  })
  return { answers: parts.flat(), main: parts.slice(0, main).flat().length }
}
