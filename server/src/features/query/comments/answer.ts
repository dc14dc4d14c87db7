import type { ExplainContext } from '../../../analyzers/context.ts'
import type { AnalyzerId, ExplanationDraft } from '../../../analyzers/explanation.ts'
import { analyzers } from '../../../analyzers/index.ts'
import type { Request, RequestProblem } from '../../../api/request.ts'
import { mapTask, type Task } from '../../../base/task.ts'
import type { SourceDocument } from '../../../objects/source-documents.ts'
import { parseRequest } from '../../../request/parse-request.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { resolvePath } from '../../../workspace/kustomize/kustomization.ts'
import { getOpenRequestFiles } from '../../../workspace/request-files.ts'
import { createSnapshot } from '../../../workspace/snapshot.ts'
import { fileOfStream } from '../../../workspace/source-file.ts'
import type { SupportedObject } from '../../../workspace/supported-objects.ts'
import { answerRequest } from '../answers.ts'
import { type CommandAnswers, moveAuditToSentRequests } from '../command-answers.ts'
import { decideCommand } from '../overall.ts'
import { answerWord } from './answer-words.ts'

export type CommentAnswer = { problem: RequestProblem } | CommandAnswers<ExplanationDraft>

type CommentOptions = FeatureOptions & Pick<ExplainContext, 'isBrief'>

/**
 * Returns a function that answers the request in a comment. `objects` are the policies that the document's comments
 * refer to. Without a snapshot, only this document is considered.
 */
export function createCommentAnswerer(
  objects: readonly SupportedObject[],
  { uri, document }: SourceDocument,
  options: CommentOptions,
): (request: string) => Task<CommentAnswer> {
  const { snapshot = createSnapshot([fileOfStream(uri, { documents: [document] })], options) } = options
  const documentAnalyzers = analyzers.filter(candidateAnalyzer =>
    objects.some(({ analyzer }) => analyzer === candidateAnalyzer),
  )
  const auditPolicies = objects.filter(({ analyzer }) => !analyzer.relations)
  // Comments in a template are evaluated against its chart, with that template enabled.
  const openFile = snapshot.project().charts.isOfChart(resolvePath(uri)) ? uri : undefined
  return function* (text) {
    const parsed = parseRequest(
      text,
      getOpenRequestFiles(snapshot, { ...options, openFile }),
      options.namespace,
      options.kubernetesVersion,
    )
    if ('problem' in parsed) return parsed
    const answers = yield* mapTask(parsed.requests, function* (request) {
      return {
        request,
        explanations: yield* answerRequest(request, snapshot, {
          ...options,
          openFile,
          askingFile: uri,
          asked: documentAnalyzers,
          auditPolicies,
        }),
      }
    })
    return moveAuditToSentRequests(answers, parsed.main)
  }
}

/** A policy's answer to a comment, reduced to one of `ANSWER_WORDS`. */
export interface AnswerSummary {
  kind: AnalyzerId
  word: string
  explanation: ExplanationDraft
  request: Request
}

/**
 * Returns a comment's verdicts, one per answering analyzer and policy. For a command with several requests, the
 * deciding request is used.
 */
export const summarizeAnswers = ({ answers, main }: CommandAnswers<ExplanationDraft>): AnswerSummary[] =>
  analyzers.flatMap(({ id }) => {
    const analyzerAnswers = answers.map(({ request, explanations }) => ({
      request,
      explanations: explanations.filter(({ kind }) => kind === id),
    }))
    const { deciding: decidingIndex, condition } = decideCommand(analyzerAnswers, main)
    const { request, explanations = [] } = analyzerAnswers[decidingIndex] ?? {}
    return explanations.flatMap(explanation =>
      request ? [{ kind: id, word: condition ? 'depends' : answerWord(explanation), explanation, request }] : [],
    )
  })

/** Formats an answer as a short label, such as "None · rule 1 of 3". */
export const labelOfAnswer = (explanation: ExplanationDraft): string =>
  analyzers.find(({ id }) => id === explanation.kind)?.editing.answer(explanation) ?? explanation.reason().text
