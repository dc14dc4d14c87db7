import type { AnalyzerId } from '../../../analyzers/contract/explanation.ts'
import type { Finding } from '../../../analyzers/contract/finding.ts'
import { quoteValue } from '../../../analyzers/shared/quoting.ts'
import { verdictOfFiles } from '../../../api/answer-notes.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { once } from '../../../base/memoize.ts'
import { mapTask, type Task } from '../../../base/task.ts'
import { formatCount } from '../../../base/wording.ts'
import { CONFIG_FILE } from '../../../config/config.ts'
import {
  ANSWER_WORDS,
  type Expectation,
  type ExpectationPart,
  readsAsExpectation,
} from '../../../config/expectations.ts'
import { findNearestWord } from '../../../kubernetes/nearest.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import type { ReadSettings, SupportedObject } from '../../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import type { SpanEdit } from '../../../yaml/span-edit.ts'
import type { Span } from '../../../yaml/tree.ts'
import { findAnsweringAnalyzers } from '../answers.ts'
import {
  type AnsweredRequests,
  type Answerer,
  createCommentAnswerer,
  summarizeAnswers,
  type Verdict,
} from './answer.ts'
import { toExpectedWord } from './answer-words.ts'
import {
  type CommentScope,
  findRequestComments,
  hasExpectations,
  policiesOfFile,
  type RequestComment,
  usesExpectations,
} from './read.ts'
import { describeTypo, describeVagueDenial, findUnknownName, type RequestMistake } from './typos.ts'
import { describeUnmetExpectation } from './unmet-message.ts'

/** The findings for the comments in one text. Their spans are offsets in the document of `host`. */
interface ExpectationProblems {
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
  // `readConfig` reports such comments in a configuration.
  if (!hasExpectations(document.document) || uri.split('/').at(-1) === CONFIG_FILE) return []
  const problems: ExpectationProblems[] = []
  let expectationCount = 0
  const scopes = listExpectationComments(uri, document, documentPolicies, options.snapshot)
  for (const { host, comments, objects: policies } of scopes.filter(
    ({ host }) => host.document.problems.length === 0,
  )) {
    const getAnswerer = once(() => createCommentAnswerer(policies, { uri, document }, options))
    const findings: Finding[] = []
    for (const comment of comments) {
      if (policies.length === 0) findings.push(invalidExpectation(comment.request, MISPLACED))
      else if (comment.lacksKeyword) findings.push(reportMissingKeyword(comment))
      else if (comment.request.text === '') findings.push(invalidExpectation(comment.keyword, NO_REQUEST))
      else if (++expectationCount <= INPUT_LIMITS.requestComments)
        findings.push(...(yield* checkExpectation(comment, getAnswerer())))
      else return [...problems, { host, findings: [...findings, invalidExpectation(comment.keyword, TOO_MANY)] }]
      yield
    }
    problems.push({ host, findings })
  }
  return problems
}

/** Lists the `# expect:` comments of a document, with the policies that they are about. */
export const listExpectationComments = (
  uri: string,
  document: StreamDocument,
  documentPolicies: readonly SupportedObject[],
  snapshot: Snapshot | undefined,
): CommentScope[] =>
  findRequestComments(uri, document, documentPolicies).flatMap(({ host, comments, objects: policies }) => {
    // A comment in a document without policies is about the file's other policies. There, a malformed "expect:" is
    // ignored, because it may be meant for another tool.
    const expectations = comments
      .filter(comment => comment.keyword.text === 'expect' && (policies.length > 0 || isWellFormed(comment)))
      .filter(({ mayBeProse }) => !mayBeProse || snapshot?.memo(usesExpectations))
    // An analyzer with `relations`, such as RBAC, needs objects from other files.
    const canEvaluate = snapshot || (policies.length > 0 && policies.every(({ analyzer }) => !analyzer.relations))
    if (expectations.length === 0 || !canEvaluate) return []
    return { host, comments: expectations, objects: policies.length > 0 ? policies : policiesOfFile(uri, snapshot) }
  })

const reportMissingKeyword = ({ keyword, request }: RequestComment): Finding => ({
  ...invalidExpectation(
    request,
    'This expectation is never checked, because its comment does not start with "expect:".',
  ),
  fixes: [editFix('Start the comment with "expect:"', { span: keyword, newText: '# expect: ' })],
})

const NO_REQUEST = 'Add a request and its answer: "# expect: REQUEST => ANSWER".'

const TOO_MANY = `This and the later expectations are not checked: the document has more than ${formatCount(INPUT_LIMITS.requestComments)}. Move some to other documents.`

const MISPLACED = 'This is not checked, because the file has no policy. Move the comment to that of the policy.'

/**
 * Checks whether both the request and the expected answer are valid. Outside a policy, any other "expect:" comment may
 * be unrelated to Whichrule.
 */
const isWellFormed = ({ request, expected }: RequestComment): boolean =>
  readsAsExpectation(`${request.text} => ${expected?.text}`)

/** Checks one "REQUEST => ANSWER". Returns a finding if it is invalid or the actual answer differs. */
export function* checkExpectation(expectation: Expectation, ask: Answerer): Task<Finding[]> {
  const { request, expected } = expectation
  const answer = yield* ask(request.text)
  if ('problem' in answer) {
    const { offset, message } = answer.problem
    return [invalidExpectation({ start: Math.min(request.start + offset, request.end - 1), end: request.end }, message)]
  }
  const verdicts = listVerdicts(answer)
  const [firstVerdict] = verdicts
  if (!firstVerdict) return [invalidExpectation(request, 'No policy here answers such requests.')]
  // The expected word selects the kind of policy: "Metadata" is only compared with an audit policy's answer.
  const comparable = verdicts.filter(({ kind }) => ANSWER_WORDS[kind].includes(expected?.text ?? ''))
  if (!expected || comparable.length === 0) {
    const finding = invalidAnswer(expectation, verdicts, firstVerdict)
    // No answer repairs a request that tests nothing.
    const testsNothing = (yield* describeMistake(answer, firstVerdict.word, [firstVerdict])) !== undefined
    return [testsNothing ? { ...finding, fixes: [] } : finding]
  }
  const mismatch = comparable.find(({ word }) => word !== expected.text)
  const mistake = yield* describeMistake(answer, expected.text, comparable)
  // If the verdict is the opposite one, an unknown name can also come from a typo in the policy.
  if (mistake !== undefined && !(mismatch && hasOppositeVerdict(mismatch, expected)))
    return [{ ...invalidExpectation(request, mistake.message), ...mistake }]
  if (!mismatch) return yield* reportDisabledApplications(expected, comparable)
  const shown = (yield* findDisagreeingRow(expectation, mismatch, ask)) ?? mismatch
  const unknownName = mistake && (yield* findUnknownName(answer))
  const title = `Expect "${mismatch.word}" (only if the change is intended)`
  return [
    {
      rule: 'expect/unmet',
      severity: 'error',
      ...(yield* describeUnmetExpectation({ ...expectation, expected }, shown, answer, unknownName)),
      at: { path: [], part: 'value', span: expected },
      request: request.text,
      target: expectation.target,
      fixes: isDefiniteAnswer(mismatch) && !mistake ? [editFix(title, { span: expected, newText: mismatch.word })] : [],
    },
  ]
}

/** Checks whether the files that were read give another verdict than the expected one, in any installation. */
function hasOppositeVerdict({ word, explanation }: Verdict, expected: ExpectationPart): boolean {
  const headlines = explanation?.table ?? [explanation?.leaning ?? []].flat()
  const words = [word, ...headlines.map(headline => toExpectedWord({ word: verdictOfFiles(headline) }))]
  return words.some(actual => actual !== 'depends' && actual !== expected.text)
}

/** No fix writes "depends", because that would stay met whatever the policies say. */
const isDefiniteAnswer = ({ kind, word }: Verdict): boolean => word !== 'depends' && ANSWER_WORDS[kind].includes(word)

/** Points out the applications that no list names, and that would break a met expectation if they were applied by hand. */
function* reportDisabledApplications(expected: ExpectationPart, verdicts: readonly Verdict[]): Task<Finding[]> {
  const describers = verdicts.flatMap(({ explanation }) => explanation?.describeDisabledApplications ?? [])
  const notes = yield* mapTask(describers, describe => describe())
  return notes.flat().map(note => ({
    rule: 'expect/disabled-application',
    severity: 'information',
    message: `This is only met if no one applies a disabled application by hand. ${note}.`,
    at: { path: [], part: 'value', span: expected },
  }))
}

/** Returns the message about a request that does not test what it seems to, such as one with a typo. */
function* describeMistake(
  answer: AnsweredRequests,
  expected: string,
  verdicts: readonly Verdict[],
): Task<RequestMistake | undefined> {
  // An audit policy matches names as text, so it needs none of them in the files.
  if (verdicts.some(({ kind }) => kind === 'audit-policy')) return undefined
  // RBAC has no deny rules, so a typo cannot make "allowed" pass. A typo can cause "depends", so that is still checked.
  const isDecidedByRbac = verdicts.every(({ kind, word }) => kind === 'rbac' && word !== 'depends')
  if (isDecidedByRbac && expected === 'allowed') return undefined
  const isMetDenial = expected === 'denied' && verdicts.every(({ word }) => word === 'denied')
  const typo = yield* describeTypo(answer)
  if (typo || !isMetDenial) return typo
  const message = yield* describeVagueDenial(answer)
  return message === undefined ? undefined : { message }
}

/** If installations disagree, explains the first one that has another answer than the expected one, a definite one if possible. */
function* findDisagreeingRow({ request, expected }: Expectation, { kind, explanation }: Verdict, ask: Answerer) {
  const rows = explanation?.table?.filter(row => toExpectedWord(row) !== expected?.text) ?? []
  const row = rows.find(({ word }) => word !== 'Depends') ?? rows[0]
  const answer = row && (yield* ask(request.text, row.targets[0]))
  if (!answer || 'problem' in answer) return undefined
  return summarizeAnswers(answer).find(summary => summary.kind === kind)
}

/** Lists the verdicts. If the files have no policy at all, a connection is allowed. If they have no role, a request is denied. */
function listVerdicts(answer: AnsweredRequests): Verdict[] {
  const summaries = summarizeAnswers(answer)
  const request = answer.answers[answer.main]?.request
  const kind = request && findAnsweringAnalyzers(request).at(-1)
  const word = kind && DEFAULT_WORDS[kind]
  const isMissing = kind && answer.asked.includes(kind) && !summaries.some(summary => summary.kind === kind)
  return word && isMissing ? [...summaries, { kind, word, request }] : summaries
}

const DEFAULT_WORDS: Readonly<Partial<Record<AnalyzerId, string>>> = { 'network-policy': 'allowed', rbac: 'denied' }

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
function invalidAnswer({ request, expected }: Expectation, summaries: readonly Verdict[], currentAnswer: Verdict) {
  const validWords = [...new Set(summaries.flatMap(({ kind }) => ANSWER_WORDS[kind]))]
  const validWordsText = `${validWords.slice(0, -1).join(', ')} or ${validWords.at(-1)}`
  if (!expected?.text) {
    const answer = `=> ${isDefiniteAnswer(currentAnswer) ? currentAnswer.word : validWords[0]}`
    const span = { start: request.end, end: expected?.end ?? request.end }
    return {
      ...invalidExpectation(request, `Add the expected answer, such as "${answer}": ${validWordsText}.`),
      fixes: [editFix(`Add "${answer}"`, { span, newText: ` ${answer}` })],
    }
  }
  const word =
    findNearestWord(expected.text, validWords) ?? (isDefiniteAnswer(currentAnswer) ? currentAnswer.word : undefined)
  return {
    ...invalidExpectation(expected, `${quoteValue(expected.text)} is not a possible answer. Use ${validWordsText}.`),
    fixes: word === undefined ? [] : [editFix(`Change to "${word}"`, { span: expected, newText: word })],
  }
}

const editFix = (title: string, edit: SpanEdit) => ({ title, changes: [], edits: [edit] })
