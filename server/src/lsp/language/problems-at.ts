import type { Diagnostic } from 'vscode-languageserver'
import type { Problem } from '../../api/problem.ts'
import type { Range } from '../../api/text.ts'
import type { Task } from '../../base/task.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { documentAtLine, moveRange } from '../connection/convert.ts'
import { isPositionBefore } from '../connection/edited-text.ts'
import { findFixableProblems } from '../diagnostics/checker.ts'
import { moveDiagnostic } from '../diagnostics/place-diagnostic.ts'
import type { OpenText } from '../session/session.ts'

/** A problem and the place of its document. The ranges of `problem` count from the document's own first line. */
export interface LocatedProblem {
  streamDocument: StreamDocument
  problem: Problem
  /** The problem as the client got it, in the lines of the file. */
  diagnostic: Diagnostic
}

/** The problems that overlap a range of the file, the most severe first. */
export function* findProblemsInRange(
  { session, uri, stream, fileContext }: OpenText,
  range: Range,
): Task<LocatedProblem[]> {
  const firstIndex = documentAtLine(stream, range.start.line)?.index ?? 0
  const lastIndex = documentAtLine(stream, range.end.line)?.index ?? -1
  const overlappingProblems: LocatedProblem[] = []
  for (const streamDocument of stream.documents.slice(firstIndex, lastIndex + 1)) {
    const checked = yield* session.checker.getTask(uri, streamDocument, fileContext)
    const isInRange = (problem: Pick<Problem, 'range'>) =>
      overlapsOrTouches(moveRange(problem.range, streamDocument.line), range)
    const problems = checked.problems.some(isInRange)
      ? yield* findFixableProblems(uri, streamDocument, fileContext, checked)
      : []
    for (const [i, problem] of problems.entries()) {
      const diagnostic = checked.diagnostics[i]
      if (diagnostic && isInRange(problem))
        overlappingProblems.push({
          streamDocument,
          problem,
          diagnostic: moveDiagnostic(diagnostic, problem, streamDocument.line, fileContext.locate),
        })
    }
    yield
  }
  return overlappingProblems.sort((a, b) => (a.diagnostic.severity ?? 0) - (b.diagnostic.severity ?? 0))
}

/** Ranges that only touch also count, so that a cursor at the end of a word gets its fixes. */
const overlapsOrTouches = (a: Range, b: Range): boolean =>
  !isPositionBefore(b.end, a.start) && !isPositionBefore(a.end, b.start)
