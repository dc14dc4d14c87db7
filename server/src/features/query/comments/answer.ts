import type { AnalyzerId, ExplanationDraft } from '../../../analyzers/contract/explanation.ts'
import { analyzers } from '../../../analyzers/index.ts'
import type { Request, RequestProblem } from '../../../api/request.ts'
import { mapTask, onceTask, type Task } from '../../../base/task.ts'
import type { SourceDocument } from '../../../objects/source-documents.ts'
import { ANY_NAMESPACE } from '../../../request/model/normalize.ts'
import { readRequestText, usesDefaultNamespace } from '../../../request/parse-request.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { resolvePath } from '../../../workspace/files/paths.ts'
import { fileOfStream } from '../../../workspace/files/source-file.ts'
import { snapshotForQuery } from '../../../workspace/snapshot/query-snapshot.ts'
import { createSnapshot, type Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import type { SupportedObject } from '../../../workspace/snapshot/supported-objects.ts'
import { type AnswerOptions, answerRequest, type DeployedAnswer } from '../answers.ts'
import { type CommandAnswers, moveAuditToSentRequests } from '../command-answers.ts'
import { decideCommand } from '../overall.ts'
import { getOpenRequestFiles } from '../request-files.ts'
import { answerWord } from './answer-words.ts'
import { findNameScope, type NameScope } from './unknown-names.ts'

export type CommentAnswer = { problem: RequestProblem } | AnsweredRequests

export interface AnsweredRequests extends CommandAnswers<DeployedAnswer> {
  /** The analyzers that were asked. */
  asked: readonly AnalyzerId[]
  /** The main request of the text. */
  request: Request
  /** As in `ParsedRequest`. */
  mayBeSubresource: boolean
  /** Whether neither the text nor the options give the request's namespace, so that it is "default". */
  isNamespaceOmitted(): boolean
  findNameScope(): Task<NameScope>
  answerInAnyNamespace(): Task<AnsweredRequests>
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
  // Comments in a template are evaluated against its chart.
  const openFile = snapshot.project().charts.isOfChart(resolvePath(uri)) ? uri : undefined
  return createAnswerer(snapshot, { ...options, openFile, askingFile: uri, asked: documentAnalyzers, auditPolicies })
}

/** Returns a function that parses a request line and answers it. */
export const createAnswerer = (wholeSnapshot: Snapshot, options: AnswerOptions): Answerer =>
  function* (text, row) {
    const snapshot = snapshotForQuery(wholeSnapshot, options)
    const { namespace } = options
    const files = getOpenRequestFiles(snapshot, options)
    const parsed = yield* readRequestText(text, files, options)
    if ('problem' in parsed) return parsed
    const request = parsed.requests[parsed.main ?? 0] as Request
    const getNameScope = onceTask(() => findNameScope(request, snapshot, options))
    function* answer(requests: readonly Request[], main: number | undefined): Task<AnsweredRequests> {
      const answers = yield* mapTask(requests, function* (request) {
        return { request, explanations: yield* answerRequest(request, snapshot, { ...options, row }) }
      })
      return {
        ...moveAuditToSentRequests(answers, main),
        asked: (options.asked ?? analyzers).map(({ id }) => id),
        request,
        mayBeSubresource: 'mayBeSubresource' in parsed,
        isNamespaceOmitted: () => namespace === undefined && usesDefaultNamespace(text, files),
        findNameScope: getNameScope,
        answerInAnyNamespace: () => answer(requests.map(inAnyNamespace), main),
      }
    }
    return yield* answer(parsed.requests, parsed.main)
  }

const inAnyNamespace = (request: Request): Request =>
  'verb' in request && request.namespace ? { ...request, namespace: ANY_NAMESPACE } : request

/** A policy's answer to a comment, reduced to one of `ANSWER_WORDS`. */
export interface AnswerSummary {
  kind: AnalyzerId
  word: string
  explanation: DeployedAnswer
  request: Request
}

/** It has no explanation if the files have no policy of its kind, so that Kubernetes' default applies. */
export type Verdict = Omit<AnswerSummary, 'explanation'> & Partial<AnswerSummary>

/**
 * Returns a comment's verdicts, one per answering analyzer and policy. For a command with several requests, the
 * deciding request is used.
 */
export const summarizeAnswers = ({ answers, main }: CommandAnswers<DeployedAnswer>): AnswerSummary[] =>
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
