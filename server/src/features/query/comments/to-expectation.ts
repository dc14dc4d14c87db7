import type { Explanation } from '../../../api/explanation.ts'
import type { CheckOptions } from '../../../api/problem.ts'
import type { End, Request } from '../../../api/request.ts'
import type { Position, TextEdit } from '../../../api/text.ts'
import { runSync, type Task } from '../../../base/task.ts'
import { isAnyPod } from '../../../request/connection.ts'
import { OTHER } from '../../../request/normalize.ts'
import { parseRequest } from '../../../request/parse-request.ts'
import { readRequestFields, writeRequestFields } from '../../../request/request-fields.ts'
import { DEFAULT_USER } from '../../../request/user.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { getRequestFiles } from '../../../workspace/request-files.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { supportedObjects } from '../../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import { toHostFileEdits } from '../../../yaml/embedded.ts'
import { type Answerer, createAnswerer, createCommentAnswerer, summarizeAnswers } from './answer.ts'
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
    const answer =
      comment &&
      objects.length > 0 &&
      runSync(createCommentAnswerer(objects, { uri, document }, options)(comment.request.text))
    if (!answer || 'problem' in answer) return []
    const { keyword, request } = comment
    return [...new Set(summarizeAnswers(answer).map(({ word }) => word))].flatMap(word => {
      const edits = toHostFileEdits(host, [
        { span: keyword, newText: 'expect' },
        { span: { start: request.end, end: request.end }, newText: ` => ${word}` },
      ])
      return edits.length > 0 ? [{ title: `Expect this answer: ${word}`, edits }] : []
    })
  })
}

/**
 * Turns the answer that a user sees into a line for the configuration: "list pods -n shop --as other => denied". Returns
 * undefined for "Depends", and unless `check` finds that line met. `options.target` names a configured target.
 */
export function* proposeExpectation(
  text: string,
  shown: Pick<Explanation, 'kind' | 'word' | 'outcome'>,
  snapshot: Snapshot,
  options: CheckOptions & { target?: string | undefined },
): Task<string | undefined> {
  if (shown.word === 'Depends') return undefined
  const word = 'level' in shown.outcome ? shown.outcome.level : shown.word.toLowerCase()
  const line = writeExpectedRequest(text, snapshot, options)
  return (yield* isMet(line, word, createAnswerer(snapshot, options))) ? `${line} => ${word}` : undefined
}

/** Rewrites a request as one line, without the details of a pasted text, and with `other` for any user or pod. */
function writeExpectedRequest(text: string, snapshot: Snapshot, options: CheckOptions): string {
  const parsed = parseRequest(text, getRequestFiles(snapshot), options.namespace, options.kubernetesVersion)
  const [request, ...others] = 'requests' in parsed ? parsed.requests : []
  const isPlain = request && others.length === 0 && !('verb' in request && (request.actingAs || request.sentAs))
  const fields = isPlain ? readRequestFields(withOther(request), text) : undefined
  return fields ? writeRequestFields(fields) : text.replaceAll(/\s+/g, ' ').trim()
}

function withOther(request: Request): Request {
  if ('from' in request) return { ...request, from: withOtherLabel(request.from), to: withOtherLabel(request.to) }
  return 'verb' in request && request.user === DEFAULT_USER ? { ...request, user: OTHER } : request
}

/** "shop/*" would become "depends" as soon as a rule admits any label. */
const withOtherLabel = (end: End): End =>
  'podName' in end && isAnyPod(end) ? { namespace: end.namespace, podLabels: { app: OTHER } } : end

function* isMet(line: string, word: string, ask: Answerer): Task<boolean> {
  const toPart = (text: string) => ({ text, start: 0, end: text.length })
  return (yield* checkExpectation({ request: toPart(line), expected: toPart(word) }, ask)).length === 0
}
