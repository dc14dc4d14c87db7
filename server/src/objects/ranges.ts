import type { Range } from '../api/text.ts'
import { createNodeLocator } from '../yaml/locate.ts'
import type { Place } from '../yaml/path.ts'
import type { Span } from '../yaml/tree.ts'
import type { KubernetesObject } from './object.ts'

/** `extent`: all lines of a place, or only the first. */
export type FindRange = (place: Place, extent?: 'all' | 'line') => Range

/** Returns a function that converts places in one object to file ranges. */
export function createRangeFinder(object: KubernetesObject): FindRange {
  const { root, text } = object.document
  const { spanOf } = createNodeLocator(root)
  return (place, extent = 'all') => {
    const span = place.span ?? spanOf(place)
    return object.toRange(extent === 'all' ? span : firstLineOf(text, span))
  }
}

function firstLineOf(text: string, { start, end }: Span): Span {
  const [line = ''] = text.slice(start, end).split(/[\r\n]/, 1)
  return { start, end: start + line.trimEnd().length }
}

/** Converts a place in an object to a file range. */
export const rangeOfPlace = (object: KubernetesObject, place: Place): Range => createRangeFinder(object)(place)
