import type { Problem } from '../../api/problem.ts'
import type { YamlDocument } from '../../yaml/document.ts'

/** Another place that a problem refers to. */
export type Related = NonNullable<Problem['related']>[number]

/** The key of a non-enumerable property that stores the document of a related location in another object. */
const OUTER = Symbol('document')

interface MaybeEmbedded {
  [OUTER]?: YamlDocument
}

export const relatedInDocument = (document: YamlDocument, place: Related): Related =>
  Object.defineProperty(place, OUTER, { value: document })

/**
 * Returns the document that contains a related location, or undefined for the problem's own document. Callers that
 * cache problems need it to adjust ranges after edits.
 */
export const findRelatedDocument = (place: Related & MaybeEmbedded): YamlDocument | undefined => place[OUTER]
