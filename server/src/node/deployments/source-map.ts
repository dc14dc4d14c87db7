import { isDeepStrictEqual } from 'node:util'
import type { Range, SourceText } from '../../api/text.ts'
import { memoize } from '../../base/memoize.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { rangeOf } from '../../yaml/lines.ts'
import { locatorOf, nodeAt, pathAt, spanOf } from '../../yaml/locate.ts'
import type { Place } from '../../yaml/path.ts'
import { documentAt, offsetAt } from '../../yaml/position.ts'
import { parseStream } from '../../yaml/stream.ts'
import type { Node, Span } from '../../yaml/tree.ts'
import { toValue } from '../../yaml/value.ts'
import type { Rendering } from './rendering.ts'
import { type WrittenObject, writtenObjectFinder } from './written-objects.ts'

/** Returns an answer whose places are those in the files that a rendered text comes from, as far as they are known. */
export type SourceMap = <T>(answer: T) => T

/** A part of an answer, if it has a `uri`. */
type AnswerPart = { uri?: string; range?: Range; document?: number; fix?: unknown; fixes?: unknown }

/** `uriOf` names a file in answers. */
export function createSourceMap(
  { uri, text }: SourceText,
  { objects, patches = [] }: Rendering,
  uriOf: (file: string) => string,
): SourceMap {
  const stream = parseStream(text)
  const find = writtenObjectFinder()
  const writtenOf = memoize(({ document: { root }, index }: StreamDocument): WrittenObject[] => {
    const own = find(objects[index]?.file, root)
    return own ? [own, ...patches.flatMap(patch => find(patch, root) ?? [])] : []
  })

  function placed({ fix: _, ...part }: AnswerPart): AnswerPart {
    const { range, document = 0 } = part
    const at = range ? documentAt(stream, range.start) : stream.documents[document]
    const root = at?.document.root
    const span = at && range && { start: offsetAt(at, range.start), end: offsetAt(at, range.end) }
    const found = at && spanInFile(root, span ? placeAt(root, span) : WHOLE, writtenOf(at))
    return {
      ...part,
      ...(found && { uri: uriOf(found.file) }),
      ...(found && range && { range: rangeOf(found.at, found.span) }),
      ...(found && part.document !== undefined && { document: found.at.index }),
      // They would change the rendered text.
      ...(part.fixes !== undefined && { fixes: [] }),
    }
  }

  const toSources = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(toSources)
    if (typeof value !== 'object' || value === null) return value
    const part = 'uri' in value && value.uri === uri ? placed(value as AnswerPart) : value
    return Object.fromEntries(Object.entries(part).map(([key, one]) => [key, toSources(one)]))
  }
  return toSources as SourceMap
}

const WHOLE: Place = { path: [], part: 'value' }

const PARTS = ['entry', 'value', 'key'] as const

/** The innermost place that contains the span. */
function placeAt(root: Node | undefined, { start, end }: Span): Place {
  const { spanOf } = locatorOf(root)
  let path = pathAt(root, start)
  while (path.length > 0 && spanOf({ path, part: 'entry' }).end < end) path = path.slice(0, -1)
  const part = PARTS.find(one => spanOf({ path, part: one }).start === start && spanOf({ path, part: one }).end === end)
  return { path, part: part ?? 'value' }
}

/**
 * Where a place of a rendered object is written: in its file, or in a patch. The first line of the object if it is in
 * neither. The first of `written` is the object itself.
 */
function spanInFile(
  rendered: Node | undefined,
  place: Place,
  written: readonly WrittenObject[],
): (WrittenObject & { span: Span }) | undefined {
  const nodeIn = ({ at }: WrittenObject): Node | undefined => nodeAt(at.document.root, place.path)
  const value = toValue(nodeAt(rendered, place.path))
  // Patches name their object without changing that, and the last one is applied last.
  const isPatched = place.path.length > 1 && place.path[0] !== 'metadata'
  const found =
    written.find(one => isDeepStrictEqual(toValue(nodeIn(one)), value)) ??
    (isPatched ? written.findLast(nodeIn) : written.find(nodeIn))
  if (found) return { ...found, span: spanOf(found.at.document.root, place) }
  const [own] = written
  const { text, root } = own?.at.document ?? { text: '', root: undefined }
  const start = root?.start ?? 0
  return own && { ...own, span: { start, end: start + (/^.*/.exec(text.slice(start))?.[0].length ?? 0) } }
}
