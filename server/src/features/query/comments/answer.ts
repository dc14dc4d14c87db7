import type { AnalyzerId, ExplanationDraft } from '../../../analyzers/contract/explanation.ts'
import { analyzers } from '../../../analyzers/index.ts'
import type { Request, RequestProblem } from '../../../api/request.ts'
import { completedTask, mapTask, type Task } from '../../../base/task.ts'
import type { SourceDocument } from '../../../objects/source-documents.ts'
import { parseRequest } from '../../../request/parse-request.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { resolvePath } from '../../../workspace/files/paths.ts'
import { fileOfStream } from '../../../workspace/files/source-file.ts'
import { getOpenRequestFiles } from '../../../workspace/request-files.ts'
import { createSnapshot, type Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import type { SupportedObject } from '../../../workspace/snapshot/supported-objects.ts'
import { type AnswerOptions, answerRequest } from '../answers.ts'
import { type CommandAnswers, moveAuditToSentRequests } from '../command-answers.ts'
import { decideCommand } from '../overall.ts'
import { answerWord } from './answer-words.ts'
import { findUnknownNames } from './unknown-names.ts'

export type CommentAnswer = { problem: RequestProblem } | AnsweredRequests

export interface AnsweredRequests extends CommandAnswers<ExplanationDraft> {
  /** The analyzers that were asked. */
  asked: readonly AnalyzerId[]
  /** Lists the service accounts and workloads in the main request that no file has. */
  findUnknownNames(): Task<string[]>
}

/** If installations disagree, `row` names the one to explain. */
export type Answerer = (request: string, row?: string) => Task<CommentAnswer>

/**
 * Returns a function that answers the request in a comment. `objects` are the policies that the document's comments
 * refer to. Without a snapshot, only this document is considered.
 */
export function createCommentAnswerer(
  objects: readonly SupportedObject[],
  { uri, document }: SourceDocument,
  options: FeatureOptions,
): Answerer {
  const { snapshot = createSnapshot([fileOfStream(uri, { documents: [document] })], options) } = options
  const documentAnalyzers = analyzers.filter(candidateAnalyzer =>
    objects.some(({ analyzer }) => analyzer === candidateAnalyzer),
  )
  const auditPolicies = objects.filter(({ analyzer }) => !analyzer.relations)
  // Comments in a template are evaluated against its chart, with that template enabled.
  const openFile = snapshot.project().charts.isOfChart(resolvePath(uri)) ? uri : undefined
  return createAnswerer(snapshot, { ...options, openFile, askingFile: uri, asked: documentAnalyzers, auditPolicies })
}

/** Returns a function that parses a request line and answers it. */
export const createAnswerer = (snapshot: Snapshot, options: AnswerOptions): Answerer =>
  function* (text, row) {
    const { namespace, kubernetesVersion } = options
    const parsed = parseRequest(text, getOpenRequestFiles(snapshot, options), namespace, kubernetesVersion)
    if ('problem' in parsed) return parsed
    const answers = yield* mapTask(parsed.requests, function* (request) {
      return { request, explanations: yield* answerRequest(request, snapshot, { ...options, row }) }
    })
    const main = parsed.requests[parsed.main ?? 0]
    return {
      ...moveAuditToSentRequests(answers, parsed.main),
      asked: (options.asked ?? analyzers).map(({ id }) => id),
      findUnknownNames: () => (main ? findUnknownNames(main, snapshot, options) : completedTask([])),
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
