/** Computes the edit that applies all safe fixes of a file. */

import type { TextEdit } from '../../api/text.ts'
import type { Task } from '../../base/task.ts'
import { createEditedText } from '../../features/fix/apply-fixes.ts'
import { fixDocument } from '../../features/fix/fix-document.ts'
import type { FindBrokenBuild } from '../../features/fix/fix-texts.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { rangeOfSpan } from '../../yaml/lines.ts'
import { moveRange } from '../connection/convert.ts'
import { checkSingleDocument, findFixableProblems } from '../diagnostics/checker.ts'
import type { OpenText } from '../session/session.ts'
import type { EditVerifier } from './verify-edit.ts'

/** Returns the edits of all safe fixes, apart from those that would break a build. */
export function* collectSafeEdits(text: OpenText, verifier: EditVerifier): Task<TextEdit[]> {
  const verify = (edits: readonly TextEdit[]) =>
    verifier.findBrokenBuild(new Map([[text.uri, applyEdits(text, edits)]]))
  // Verifying the documents one by one takes a build for each, so all are tried together first.
  const edits = yield* fixDocuments(text)
  return edits.length > 0 && (yield* verify(edits)) ? yield* fixDocuments(text, verify) : edits
}

type Verify = (edits: readonly TextEdit[]) => ReturnType<FindBrokenBuild>

/** Documents without problems are not checked again. */
function* fixDocuments({ session, uri, stream, fileContext }: OpenText, verify?: Verify): Task<TextEdit[]> {
  const fileEdits: TextEdit[] = []
  for (const streamDocument of stream.documents) {
    const { document, line } = streamDocument
    const checked = yield* session.checker.getTask(uri, streamDocument, fileContext)
    yield
    if (checked.problems.length === 0) continue
    const problems = yield* findFixableProblems(uri, streamDocument, fileContext, checked)
    // A fixed text is checked without the related files. These include the current text, whose object would look like a
    // duplicate of the fixed one.
    const check = (text: string) =>
      text === document.text ? problems : checkSingleDocument(uri, text, fileContext.options)
    const findBrokenBuild: FindBrokenBuild | undefined =
      verify && (texts => verify([...fileEdits, replaceDocument(streamDocument, texts.get(uri) ?? document.text)]))
    for (const { range, newText } of yield* fixDocument(document, check, findBrokenBuild))
      fileEdits.push({ range: moveRange(range, line), newText })
  }
  return fileEdits
}

const replaceDocument = (streamDocument: StreamDocument, newText: string): TextEdit => ({
  range: rangeOfSpan(streamDocument, { start: 0, end: streamDocument.document.text.length }),
  newText,
})

function applyEdits({ stream }: OpenText, edits: readonly TextEdit[]): string {
  const edited = createEditedText(stream.documents.map(({ document }) => document.text).join(''))
  edited.add(edits)
  return edited.result()
}
