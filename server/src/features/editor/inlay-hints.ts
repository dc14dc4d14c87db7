import type { Position, Range } from '../../api/text.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import type { Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { contextOf, type FeatureOptions } from '../../workspace/feature-options.ts'
import { supportedObjects } from '../../workspace/supported-objects.ts'
import type { StreamDocument, YamlStream } from '../../yaml/document.ts'
import { locatorOf } from '../../yaml/locate.ts'
import type { Place } from '../../yaml/path.ts'
import { documentAt, documentsIn } from '../../yaml/position.ts'
import { isUnfinished } from '../check/unfinished.ts'
import { type AnsweredComment, answeredComments } from '../query/comments/hints.ts'

/** Shown after the text at a position. */
export type InlayHintData = AnsweredComment

/**
 * The answer after each comment with a request (`# explain: REQUEST`) in the range, and the meaning of an object's empty and missing
 * parts after them. `writing` is the line that the user is typing on.
 */
export function* inlayHintsOf(
  uri: string,
  stream: YamlStream,
  range: Range,
  options: FeatureOptions = {},
  writing?: number,
): Task<InlayHintData[]> {
  const isAsked = ({ line }: Position): boolean => range.start.line <= line && line <= range.end.line
  const written = writing === undefined ? undefined : documentAt(stream, { line: writing, character: 0 })
  const hints: InlayHintData[] = []
  // Some editors ask for the hints of the whole file after each change.
  let left: number = INPUT_LIMITS.requestComments
  for (const document of documentsIn(stream, range)) {
    const { text } = document.document
    const isOpen =
      writing !== undefined && written?.document === document.document
        ? isUnfinished(text, writing - document.line)
        : () => false
    const answered = left < 0 ? [] : yield* answeredComments(uri, document, options, isAsked, left)
    left -= answered.length
    const ofObjects = objectHints(uri, document, options).filter(
      ({ position }) => isAsked(position) && !isOpen(position.line - document.line),
    )
    for (const hint of [...answered, ...ofObjects]) hints.push(hint)
    yield
  }
  return hints
}

function objectHints(uri: string, document: StreamDocument, options: FeatureOptions): InlayHintData[] {
  const context = contextOf(options)
  return supportedObjects(uri, document).flatMap(({ analyzer, object }) => {
    const hints = analyzer.editing.hints(object, context)
    if (hints.length === 0) return []
    const behind = placeFinder(object)
    return hints.map(({ at, label, tooltip }) => ({
      position: behind(at),
      label,
      ...(tooltip !== undefined && { tooltip }),
    }))
  })
}

/** The end of a place; for a key, after its colon. */
function placeFinder({ document: { root, text }, toRange }: KubernetesObject): (place: Place) => Position {
  const { spanOf } = locatorOf(root)
  return place => {
    const { start, end } = spanOf(place)
    let colon = end
    while (text[colon] === ' ') colon++
    return toRange({ start, end: place.part === 'key' && text[colon] === ':' ? colon + 1 : end }).end
  }
}
