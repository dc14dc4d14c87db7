import type { Problem } from '../../api/problem.ts'
import type { YamlDocument } from '../../yaml/document.ts'

/** Another place that a problem refers to. */
export type Related = NonNullable<Problem['related']>[number]

/**
 * Stores the document of a place in another object. Not enumerable, so that it does not appear among the properties.
 */
const OUTER = Symbol('document')

interface MaybeEmbedded {
  [OUTER]?: YamlDocument
}

export const relatedInDocument = (document: YamlDocument, place: Related): Related =>
  Object.defineProperty(place, OUTER, { value: document })

/**
 * For callers that keep problems while files are edited: the document that the range counts lines in; undefined for the
 * problem's own document.
 */
export const findRelatedDocument = (place: Related & MaybeEmbedded): YamlDocument | undefined => place[OUTER]
