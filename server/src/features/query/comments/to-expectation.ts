import type { Explanation } from '../../../api/explanation.ts'
import type { CheckOptions } from '../../../api/problem.ts'
import type { End, Request } from '../../../api/request.ts'
import type { Position, TextEdit } from '../../../api/text.ts'
import { runSync, type Task } from '../../../base/task.ts'
import type { SourceDocument } from '../../../objects/source-documents.ts'
import { createTextObject } from '../../../objects/text-object.ts'
import { isAnyPod } from '../../../request/line/connection.ts'
import { OTHER } from '../../../request/model/normalize.ts'
import { DEFAULT_USER } from '../../../request/model/user.ts'
import { readRequestText } from '../../../request/parse-request.ts'
import { readRequestFields, writeRequestFields } from '../../../request/request-fields.ts'
import { withTypedEnds } from '../../../request/resolve/ends.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { supportedObjects } from '../../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import { toHostFileEdits } from '../../../yaml/embedded/embedded.ts'
import { getRequestFiles } from '../request-files.ts'
import { type Answerer, createAnswerer, createCommentAnswerer, summarizeAnswers } from './answer.ts'
import { toExpectedWord } from './answer-words.ts'
import { checkExpectation } from './expectations.ts'
import { findRequestComments } from './read.ts'

/** Returns refactorings that turn the "explain" comment on a line into an "expect" comment, one per distinct answer. */
export function toExpectation(
  uri: string,
  document: StreamDocument,
  { line }: Position,
  options: FeatureOptions,
): { title: string; edits: TextEdit[] }[] {
  if (!document.document.text.includes('explain:')) return []
  const supported = supportedObjects(uri, document)
  return findRequestComments(uri, document, supported).flatMap(({ host, comments, objects }) => {
    const comment = comments.find(
      ({ keyword }) => keyword.text === 'explain' && host.toRange(keyword).start.line === line,
    )
    if (!comment || objects.length === 0) return []
    const ask = createCommentAnswerer(objects, { uri, document }, options)
    const { keyword, request } = comment
    const answer = runSync(ask(request.text))
    const words = 'problem' in answer ? [] : new Set(summarizeAnswers(answer).map(({ word }) => word))
    return [...words].flatMap(word => {
      const text = runSync(writeExpectedRequest(request.text, word, options))
      const edits = toHostFileEdits(host, [
        { span: keyword, newText: 'expect' },
        { span: request, newText: `${text} => ${word}` },
      ])
      const isOffered = edits.length > 0 && word !== 'depends' && runSync(findError(text, word, ask)) === undefined
      return isOffered ? [{ title: `Expect this answer: ${word}`, edits }] : []
    })
  })
}

/**
 * Turns the answer that a user sees into a line for the configuration: "list pods -n shop --as other => denied". Returns
 * undefined for "Depends", and the error if `check` does not find that line met. `options.target` names a configured target.
 */
export function* proposeExpectation(
  text: string,
  shown: Pick<Explanation, 'kind' | 'word' | 'outcome'>,
  snapshot: Snapshot,
  options: CheckOptions,
  ask: Answerer = createAnswerer(snapshot, options),
): Task<{ expectation: string } | { error: string } | undefined> {
  const word = toExpectedWord(shown)
  if (word === 'depends') return undefined
  const line = yield* writeExpectedRequest(text, word, { ...options, snapshot })
  const error = yield* findError(line, word, ask)
  return error === undefined ? { expectation: `${line} => ${word}` } : { error }
}

/**
 * Like `proposeExpectation`, for a comment above a document. An expectation in the configuration is about all audit
 * policies, whereas a comment only tests those of its document.
 */
export function* proposeComment(
  text: string,
  shown: Pick<Explanation, 'kind' | 'word' | 'outcome'>,
  { uri, document }: SourceDocument,
  options: CheckOptions & { snapshot: Snapshot },
): Task<{ expectation: string; comment: { uri: string; line: number } } | undefined> {
  const { root } = document.document
  // JSON has no comments.
  if (root?.type !== 'mapping' || root.flow) return undefined
  const ask = createCommentAnswerer(supportedObjects(uri, document), { uri, document }, options)
  const result = yield* proposeExpectation(text, shown, options.snapshot, options, ask)
  const { line } = createTextObject(uri, document).toRange(root).start
  return result && 'expectation' in result ? { ...result, comment: { uri, line } } : undefined
}

/** Rewrites a pasted text as one line, and writes `other` for any user or pod. Other lines stay as they were typed. */
function* writeExpectedRequest(text: string, word: string, options: FeatureOptions): Task<string> {
  const files = options.snapshot && getRequestFiles(options.snapshot)
  const parsed = yield* readRequestText(text, files, options)
  const [request, ...others] = 'requests' in parsed ? parsed.requests : []
  const line = text.replaceAll(/\s+/g, ' ').replace('→', '->').trim()
  if (!request || others.length > 0 || ('verb' in request && (request.actingAs || request.sentAs))) return line
  const typedRequest = yield* withTypedEnds(request, files?.names)
  const expectedRequest = word === 'allowed' || word === 'denied' ? withOther(typedRequest) : typedRequest
  const [fields, writtenFields] = [expectedRequest, request].map(each => readRequestFields(each, text))
  const isUnchanged = !('isPasted' in request) && JSON.stringify(fields) === JSON.stringify(writtenFields)
  return fields && !isUnchanged ? writeRequestFields(fields) : line
}

function withOther(request: Request): Request {
  if ('from' in request) return { ...request, from: withOtherLabel(request.from), to: withOtherLabel(request.to) }
  return 'verb' in request && request.user === DEFAULT_USER ? { ...request, user: OTHER } : request
}

/** "shop/*" would become "depends" as soon as a rule admits any label. */
const withOtherLabel = (end: End): End =>
  end.type === 'pod' && isAnyPod(end)
    ? { type: 'selector', namespace: end.namespace, namespaceLabels: end.namespaceLabels, podLabels: { app: OTHER } }
    : end

function* findError(line: string, word: string, ask: Answerer): Task<string | undefined> {
  const toPart = (text: string) => ({ text, start: 0, end: text.length })
  const findings = yield* checkExpectation({ request: toPart(line), expected: toPart(word) }, ask)
  return findings.find(({ severity }) => severity === 'error')?.message
}
