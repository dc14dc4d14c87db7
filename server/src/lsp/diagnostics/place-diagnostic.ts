import type { Diagnostic, DiagnosticRelatedInformation } from 'vscode-languageserver'
import type { Problem } from '../../api/problem.ts'
import type { Range } from '../../api/text.ts'
import { findRelatedDocument, type Related } from '../../features/check/related.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { moveRange } from './to-diagnostic.ts'

/** The current place of a document; undefined if it no longer exists. */
export type Locate = (uri: string, document: YamlDocument) => RangeConverter | undefined

interface RangeConverter {
  /** Converts a range that counts from the document's first line to a range of the file, in the client's characters. */
  toClient(range: Range): Range
}

/** Moves a document's diagnostic to a document that is `lines` further down. */
export function moveDiagnostic(
  diagnostic: Diagnostic,
  { related = [] }: Problem,
  lines: number,
  locate: Locate,
): Diagnostic {
  const { range, relatedInformation } = diagnostic
  if (!relatedInformation) return lines === 0 ? diagnostic : { ...diagnostic, range: moveRange(range, lines) }
  const placed = relatedInformation.flatMap((information, i) =>
    placeInformation(information, related[i], lines, locate),
  )
  return { ...diagnostic, range: moveRange(range, lines), relatedInformation: placed }
}

function placeInformation(
  { location, message }: DiagnosticRelatedInformation,
  related: Related | undefined,
  lines: number,
  locate: Locate,
): DiagnosticRelatedInformation[] {
  const { uri } = location
  const document = related && findRelatedDocument(related)
  if (!related || !document) return [{ location: { uri, range: moveRange(location.range, lines) }, message }]
  const at = locate(uri, document)
  return at ? [{ location: { uri, range: at.toClient(related.range) }, message }] : []
}

/** The other documents that problems refer to. Some of their places move when these documents do. */
export const documentsOfProblems = (problems: readonly Problem[]): { uri: string; document: YamlDocument }[] =>
  problems.flatMap(({ related = [] }) =>
    related.flatMap(place => {
      const document = findRelatedDocument(place)
      return document ? [{ uri: place.uri, document }] : []
    }),
  )
