import type { Problem, ProposedFix } from '../../api/problem.ts'
import type { TextEdit } from '../../api/text.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { createEditedText, toDocumentEdits } from '../fix/apply-fixes.ts'

/**
 * Returns the first syntax fix after which kube-apiserver accepts the changed lines, or []. Each fix has to be tried,
 * because the text can only be validated once it parses.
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

/** Applies edits and reparses the document. The edits must not split it into several documents. */
export function applyEditsToDocument(place: StreamDocument, edits: readonly TextEdit[]): StreamDocument {
  const { text, format, template } = place.document
  const edited = createEditedText(text)
  edited.add(toDocumentEdits(place, edits))
  return { ...place, document: parseDocument(edited.result(), { format, templates: template }) }
}
