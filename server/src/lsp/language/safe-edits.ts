import type { TextEdit } from '../../api/text.ts'
import type { Task } from '../../base/task.ts'
import { fixDocument } from '../../features/fix/fix-document.ts'
import { checkSingleDocument } from '../diagnostics/checker.ts'
import { moveRange } from '../diagnostics/to-diagnostic.ts'
import type { OpenText } from '../session.ts'

/** The safe fixes of the whole file. Documents without problems are not checked again. */
export function* collectSafeEdits({ session, uri, stream, fileContext }: OpenText): Task<TextEdit[]> {
  const fileEdits: TextEdit[] = []
  for (const streamDocument of stream.documents) {
    const { problems } = yield* session.checker.getTask(uri, streamDocument, fileContext)
    yield
    if (problems.length === 0) continue
    // A fixed text is checked without the related files. These include the current text, whose object would look like a
    // duplicate of the fixed one.
    const edits = yield* fixDocument(streamDocument.document, text =>
      text === streamDocument.document.text ? problems : checkSingleDocument(uri, text, fileContext.options),
    )
    for (const { range, newText } of edits) fileEdits.push({ range: moveRange(range, streamDocument.line), newText })
  }
  return fileEdits
}
