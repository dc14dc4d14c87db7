import type { Diagnostic } from 'vscode-languageserver'
import type { Problem } from '../../api/problem.ts'
import type { Range } from '../../api/text.ts'
import type { Task } from '../../base/task.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { documentAtLine } from '../convert.ts'
import type { OpenText } from '../session.ts'
import { moveDiagnostic } from './place-diagnostic.ts'

/** A problem and the place of its document. The ranges of `problem` count from the document's own first line. */
export interface LocatedProblem {
  at: StreamDocument
  problem: Problem
  /** As it was sent to the client. */
  diagnostic: Diagnostic
}

/** The problems that overlap a range of the file, the most severe first. */
export function* findProblemsInRange(
  { session, uri, stream, fileContext }: OpenText,
  range: Range,
): Task<LocatedProblem[]> {
  const from = documentAtLine(stream, range.start.line)?.index ?? 0
  const to = documentAtLine(stream, range.end.line)?.index ?? -1
  const overlappingProblems: LocatedProblem[] = []
  for (const at of stream.documents.slice(from, to + 1)) {
    const { problems, diagnostics } = yield* session.checker.asTask(uri, at, fileContext)
    for (const [i, problem] of problems.entries()) {
      const diagnostic = diagnostics[i]
      if (diagnostic && touches(problem.range, range, at.line))
        overlappingProblems.push({
          at,
          problem,
          diagnostic: moveDiagnostic(diagnostic, problem, at.line, fileContext.locate),
        })
    }
    yield
  }
  return overlappingProblems.sort((a, b) => (a.diagnostic.severity ?? 0) - (b.diagnostic.severity ?? 0))
}

/** `lines`: the number of lines before the first range's document. */
function touches({ start, end }: Range, otherRange: Range, lines: number): boolean {
  const isAfter = (a: Range['start'], line: number, b: Range['start']) =>
    a.line + line > b.line || (a.line + line === b.line && a.character > b.character)
  const endsBefore =
    end.line + lines < otherRange.start.line ||
    (end.line + lines === otherRange.start.line && end.character < otherRange.start.character)
  return !isAfter(start, lines, otherRange.end) && !endsBefore
}
