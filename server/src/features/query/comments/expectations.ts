import type { Finding } from '../../../analyzers/finding.ts'
import { quoteValue } from '../../../analyzers/quoting.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { once } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import { formatCount } from '../../../base/wording.ts'
import { findNearestWord } from '../../../kubernetes/nearest.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { formatRequestTitle } from '../../../request/format-request.ts'
import { parseRequest } from '../../../request/parse-request.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import type { ReadSettings, SupportedObject } from '../../../workspace/supported-objects.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import type { SpanEdit } from '../../../yaml/edit/span-edit.ts'
import type { Span } from '../../../yaml/tree.ts'
import {
  type AnswerSummary,
  type CommentAnswer,
  createCommentAnswerer,
  labelOfAnswer,
  summarizeAnswers,
} from './answer.ts'
import { ANSWER_WORDS } from './answer-words.ts'
import { findRequestComments, hasExpectations, policiesOfFile, type RequestComment } from './read.ts'

/** The findings for the comments in one text. Their spans are offsets in the document of `host`. */
export interface ExpectationProblems {
  host: KubernetesObject
  findings: readonly Finding[]
}

/**
 * Reports `# expect:` comments that are invalid or unmet. Expectations that depend on other files are skipped until a
 * snapshot is available.
 */
export function* checkExpectations(
  uri: string,
  document: StreamDocument,
  documentPolicies: readonly SupportedObject[],
  options: FeatureOptions & ReadSettings,
): Task<ExpectationProblems[]> {
  if (!hasExpectations(document.document)) return []
  const problems: ExpectationProblems[] = []
  let expectationCount = 0
  for (const { host, comments, objects: policies } of findRequestComments(uri, document, documentPolicies)) {
    // A comment in a document without policies is about the file's other policies. There, a malformed "expect:" is
    // ignored, because it may be meant for another tool.
    const answeringPolicies = policies.length > 0 ? policies : policiesOfFile(uri, options.snapshot)
    const expectations = comments.filter(
      comment => comment.keyword.text === 'expect' && (policies.length > 0 || isWellFormed(comment)),
    )
    // An analyzer with `relations`, such as RBAC, needs objects from other files.
    const canEvaluate =
      options.snapshot || (policies.length > 0 && policies.every(({ analyzer }) => !analyzer.relations))
    if (expectations.length === 0 || !canEvaluate || host.document.problems.length > 0) continue
    const getAnswerer = once(() =>
      createCommentAnswerer(answeringPolicies, { uri, document }, { ...options, isBrief: true }),
    )
    const findings: Finding[] = []
    for (const comment of expectations) {
      if (answeringPolicies.length === 0) findings.push(invalidExpectation(comment.request, MISPLACED))
      else if (++expectationCount <= INPUT_LIMITS.requestComments)
        findings.push(...(yield* checkExpectation(comment, getAnswerer())))
      else return [...problems, { host, findings: [...findings, invalidExpectation(comment.keyword, TOO_MANY)] }]
      yield
    }
    problems.push({ host, findings })
  }
  return problems
}

const TOO_MANY = `This and the later expectations are not checked: the document has more than ${formatCount(INPUT_LIMITS.requestComments)}. Move some to other documents.`

const MISPLACED = 'This is not checked, because the file has no policy. Move the comment to that of the policy.'

/**
 * Checks whether both the request and the expected answer are valid. Outside a policy, any other "expect:" comment may
 * be unrelated to Whichrule.
 */
const isWellFormed = ({ request, expected }: RequestComment): boolean =>
  Object.values(ANSWER_WORDS).some(words => words.includes(expected?.text ?? '')) &&
  !('problem' in parseRequest(request.text))

/**
 * Checks one "# expect: REQUEST => ANSWER" comment. Returns a finding if the comment is invalid or the actual answer
 * differs.
 */
function* checkExpectation(comment: RequestComment, ask: (request: string) => Task<CommentAnswer>): Task<Finding[]> {
  const { keyword, request, expected } = comment
  if (request.text === '')
    return [invalidExpectation(keyword, 'Add a request and its answer: "# expect: REQUEST => ANSWER".')]
  const answer = yield* ask(request.text)
  if ('problem' in answer) {
    const { offset, message } = answer.problem
    return [invalidExpectation({ start: Math.min(request.start + offset, request.end - 1), end: request.end }, message)]
  }
  const summaries = summarizeAnswers(answer)
  const [firstSummary] = summaries
  if (!firstSummary) return [invalidExpectation(request, 'The policies in this document do not answer such requests.')]
  // The expected word selects the kind of policy: "Metadata" is only compared with an audit policy's answer.
  const comparableSummaries = summaries.filter(({ kind }) => ANSWER_WORDS[kind].includes(expected?.text ?? ''))
  if (!expected || comparableSummaries.length === 0) return [invalidAnswer(comment, summaries, firstSummary)]
  const mismatchedSummary = comparableSummaries.find(({ word }) => word !== expected.text)
  return mismatchedSummary
    ? [unmetExpectation(request.text, expected, mismatchedSummary, answer.answers.length > 1)]
    : []
}

const invalidExpectation = (span: Span, message: string): Finding => ({
  rule: 'expect/invalid',
  severity: 'error',
  message,
  at: { path: [], part: 'value', span },
})

/**
 * The finding for an expected answer that is missing or misspelled. The fix inserts the nearest word, or the current
 * answer.
 */
function invalidAnswer(
  { request, expected }: RequestComment,
  summaries: readonly AnswerSummary[],
  currentAnswer: AnswerSummary,
) {
  const validWords = [...new Set(summaries.flatMap(({ kind }) => ANSWER_WORDS[kind]))]
  const validWordsText = `${validWords.slice(0, -1).join(', ')} or ${validWords.at(-1)}`
  if (!expected?.text) {
    const answer = `=> ${currentAnswer.word}`
    const span = { start: request.end, end: expected?.end ?? request.end }
    return {
      ...invalidExpectation(request, `Add the expected answer, such as "${answer}": ${validWordsText}.`),
      fixes: [editFix(`Add "${answer}"`, { span, newText: ` ${answer}` })],
    }
  }
  const word = findNearestWord(expected.text, validWords) ?? currentAnswer.word
  return {
    ...invalidExpectation(expected, `${quoteValue(expected.text)} is not a possible answer. Use ${validWordsText}.`),
    fixes: [editFix(`Change to "${word}"`, { span: expected, newText: word })],
  }
}

const editFix = (title: string, edit: SpanEdit) => ({ title, changes: [], edits: [edit] })

/**
 * Creates the finding for an unmet expectation. For a kubectl command with several requests, the message names the
 * deciding request.
 */
function unmetExpectation(
  text: string,
  expected: Span & { text: string },
  { explanation, word, request }: AnswerSummary,
  isCommand: boolean,
): Finding {
  const about = isCommand ? ` to ${quoteValue(formatRequestTitle(request))}` : ''
  return {
    rule: 'expect/unmet',
    severity: 'error',
    message: `Expected "${expected.text}", but the answer${about} is "${labelOfAnswer(explanation)}".`,
    at: { path: [], part: 'value', span: expected },
    request: text,
    fixes: [editFix('Accept the new answer', { span: expected, newText: word })],
  }
}
