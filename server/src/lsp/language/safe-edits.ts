import type { TextEdit } from '../../api/text.ts'
import type { Task } from '../../base/task.ts'
import { fixDocument } from '../../features/fix/fix-document.ts'
import { checkSingleDocument } from '../diagnostics/checker.ts'
import { moveRange } from '../diagnostics/to-diagnostic.ts'
import type { OpenText } from '../session.ts'

/** The safe fixes of the whole file. Documents without problems are not checked again. */
export function* collectSafeEdits({ session, uri, stream, fileContext }: OpenText): Task<TextEdit[]> {
  const fileEdits: TextEdit[] = []
  for (const at of stream.documents) {
    const { problems } = yield* session.checker.asTask(uri, at, fileContext)
    yield
    if (problems.length === 0) continue
    // The related files include the current version of this one, which would look like another object next to the fixed
    // one.
    const edits = yield* fixDocument(at.document, text =>
      text === at.document.text ? problems : checkSingleDocument(uri, text, fileContext.options),
    )
    for (const { range, newText } of edits) fileEdits.push({ range: moveRange(range, at.line), newText })
  }
  return fileEdits
}
