import type { Diagnostic, DiagnosticRelatedInformation } from 'vscode-languageserver'
import type { Range } from '../../api/text.ts'
import type { ProblemWithoutFixes } from '../../features/check/problems.ts'
import { findRelatedDocument, type Related } from '../../features/check/related.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { moveRange } from '../connection/convert.ts'

/** Finds where a document is now. Returns undefined if it no longer exists. */
export type Locate = (uri: string, document: YamlDocument) => RangeConverter | undefined

interface RangeConverter {
  /** Converts a range that counts from the document's first line to a range of the file, in the client's characters. */
  toClient(range: Range): Range
}

/**
 * Converts a diagnostic from the lines of its document to those of the file, in which the document starts `lines`
 * further down.
 */
export function moveDiagnostic(
  diagnostic: Diagnostic,
  { related = [] }: ProblemWithoutFixes,
  lines: number,
  locate: Locate,
): Diagnostic {
  const { range, relatedInformation } = diagnostic
  if (!relatedInformation) return lines === 0 ? diagnostic : { ...diagnostic, range: moveRange(range, lines) }
  const movedInformation = relatedInformation.flatMap((information, i) =>
    moveRelatedInformation(information, related[i], lines, locate),
  )
  return { ...diagnostic, range: moveRange(range, lines), relatedInformation: movedInformation }
}

/** Converts all diagnostics of a checked document that starts `lines` further down in its file. */
export const moveDiagnostics = (
  { problems, diagnostics }: { problems: readonly ProblemWithoutFixes[]; diagnostics: readonly Diagnostic[] },
  lines: number,
  locate: Locate,
): Diagnostic[] =>
  problems.flatMap((problem, index) => {
    const diagnostic = diagnostics[index]
    return diagnostic ? [moveDiagnostic(diagnostic, problem, lines, locate)] : []
  })

/**
 * Converts a diagnostic's related place to the lines of its file. A place in the same document moves with the problem.
 * A place in another one is dropped if that document is gone.
 */
function moveRelatedInformation(
  { location, message }: DiagnosticRelatedInformation,
  relatedPlace: Related | undefined,
  lineOffset: number,
  locate: Locate,
): DiagnosticRelatedInformation[] {
  const { uri } = location
  const document = relatedPlace && findRelatedDocument(relatedPlace)
  if (!relatedPlace || !document) return [{ location: { uri, range: moveRange(location.range, lineOffset) }, message }]
  const converter = locate(uri, document)
  return converter ? [{ location: { uri, range: converter.toClient(relatedPlace.range) }, message }] : []
}

/** The other documents that problems refer to. Some of their places move when these documents do. */
export const documentsOfProblems = (
  problems: readonly ProblemWithoutFixes[],
): { uri: string; document: YamlDocument }[] =>
  problems.flatMap(({ related = [] }) =>
    related.flatMap(place => {
      const document = findRelatedDocument(place)
      return document ? [{ uri: place.uri, document }] : []
    }),
  )
