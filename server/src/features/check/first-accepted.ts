import type { Problem, ProposedFix } from '../../api/problem.ts'
import type { TextEdit } from '../../api/text.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { parseDocument } from '../../yaml/parse-document.ts'
import { createEditedText, toDocumentEdits } from '../fix/apply-fixes.ts'

/**
 * The first fix after which the API server accepts the changed lines. What it rejects in a text with a syntax error is
 * only known when the text can be read.
 */
export function findFirstAcceptedFix(
  fixes: readonly ProposedFix[],
  check: (fix: ProposedFix) => readonly Problem[],
): readonly ProposedFix[] {
  const accepted = fixes.find(fix => {
    const lines = new Set(fix.edits.map(({ range }) => range.start.line))
    return !check(fix).some(
      ({ apiServer, severity, range }) => apiServer && severity === 'error' && lines.has(range.start.line),
    )
  })
  return accepted ? [accepted] : []
}

/** The document after edits that do not split it. */
export function applyEditsToDocument(place: StreamDocument, edits: readonly TextEdit[]): StreamDocument {
  const { text, format, template } = place.document
  const edited = createEditedText(text)
  edited.add(toDocumentEdits(place, edits))
  return { ...place, document: parseDocument(edited.result(), { format, templates: template }) }
}
