import type { Position, TextEdit } from '../../../api/text.ts'
import { runSync } from '../../../base/task.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { supportedObjects } from '../../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import { toHostFileEdits } from '../../../yaml/embedded.ts'
import { createCommentAnswerer, summarizeAnswers } from './answer.ts'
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
