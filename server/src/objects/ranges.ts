import type { Range } from '../api/text.ts'
import type { YamlDocument } from '../yaml/document.ts'
import { createNodeLocator, nodeAt, spanOfPlace } from '../yaml/locate.ts'
import { parseDocument } from '../yaml/parse/parse-document.ts'
import type { Place } from '../yaml/path.ts'
import { hostSpan } from '../yaml/scalar-text/runs.ts'
import { mapScalarText } from '../yaml/scalar-text/scalar-text.ts'
import type { Node, ScalarNode, Span } from '../yaml/tree.ts'
import type { KubernetesObject } from './object.ts'

/** `extent`: all lines of a place, or only the first. */
export type FindRange = (place: Place, extent?: 'all' | 'line') => Range

/** Returns a function that converts places in one object to file ranges. */
export function createRangeFinder(object: KubernetesObject): FindRange {
  const { root, text } = object.document
  const { spanOf } = createNodeLocator(root)
  return (place, extent = 'all') => {
    const span = place.span ?? findSpanInText(object.document, place) ?? spanOf(place)
    return object.toRange(extent === 'all' ? span : firstLineOf(text, span))
  }
}

/** A path can go on in a block scalar that has a YAML list, as in aws-auth. */
function findSpanInText(document: YamlDocument, { path, part }: Place): Span | undefined {
  const index = path.findIndex(step => typeof step === 'number')
  const node = index > 0 ? nodeAt(document.root, path.slice(0, index)) : undefined
  const scalar = node?.type === 'scalar' && mapScalarText(document, node)
  const list = scalar && parseScalar(node, scalar.text)
  return list && list.type === 'sequence'
    ? hostSpan(scalar, spanOfPlace(list, { path: path.slice(index), part }))
    : undefined
}

const parsedScalars = new WeakMap<ScalarNode, Node | undefined>()

function parseScalar(node: ScalarNode, text: string): Node | undefined {
  if (!parsedScalars.has(node)) parsedScalars.set(node, parseDocument(text).root)
  return parsedScalars.get(node)
}

function firstLineOf(text: string, { start, end }: Span): Span {
  const [line = ''] = text.slice(start, end).split(/[\r\n]/, 1)
  return { start, end: start + line.trimEnd().length }
}

/** Converts a place in an object to a file range. */
export const rangeOfPlace = (object: KubernetesObject, place: Place): Range => createRangeFinder(object)(place)
