/**
 * Tells real template expressions from text that only looks like template syntax in a valid YAML file. For example,
 * "{#" in one string and "#}" in another are not a Jinja comment, so the content between them must still be checked.
 * Template syntax that appears only in YAML comments does not make a file a template.
 */

import { findLastIndexBefore } from '../../base/search.ts'
import { findBareVariables, mayHaveBareVariables } from '../template/bare-variables.ts'
import { findTemplateParts, OUTPUT } from '../template/find-parts.ts'
import type { TemplatePart } from '../template/part.ts'
import { findPlaceholderLines } from '../template/placeholder-lines.ts'
import { childrenOf, isCollection, type Node, type Span } from '../tree.ts'
import { readValidYaml, readYamlText } from './read-text.ts'
import { toTextUnits } from './units.ts'

/**
 * Finds a document's template parts. In valid YAML, it drops false matches, such as "{#" in one string and "#}" in
 * another, and returns [] if all parts are inside comments.
 */
export function findRealTemplateParts(text: string): TemplatePart[] {
  const parts = findTemplateParts(text)
  const placeholderLines = findPlaceholderLines(text)
  const needsParse = parts.length + placeholderLines.length > 0 || mayHaveBareVariables(text)
  const validYaml = needsParse ? readValidYaml(text) : undefined
  if (!validYaml) return withVariables(parts, withoutTextOfScalars(placeholderLines, text))
  const { root, comments } = validYaml
  const scalarsAndComments = [...leavesOf(root), ...comments].sort((a, b) => a.start - b.start)
  const realParts = withVariables(
    parts.filter(part => !hidesContent(part, scalarsAndComments)),
    findBareVariables(text, root),
  )
  // A part that starts with the "#" is a value that ytt or a script fills in.
  return realParts.every(({ start }) => endOfLast(comments, start - 1) > start) ? [] : realParts
}

/** A script in a block scalar can have a line such as "$COMMAND". The text is invalid, so this needs the parser's recovery. */
function withoutTextOfScalars(spans: readonly Span[], text: string): readonly Span[] {
  if (spans.length === 0) return spans
  const { root } = readYamlText({ text, units: toTextUnits(text), templateLines: undefined })
  const isInScalar = createDelimitedScalarTest(root)
  return spans.filter(({ start }) => !isInScalar(start))
}

/** Returns a test for whether an offset is in a quoted or a block scalar, whose text is no YAML syntax. */
export function createDelimitedScalarTest(root: Node | undefined): (offset: number) => boolean {
  const scalars = leavesOf(root)
    .filter(leaf => leaf.type === 'scalar' && leaf.style !== 'plain')
    .sort((a, b) => a.start - b.start)
  return offset => endOfLast(scalars, offset - 1) > offset
}

/** Adds the variables that are not in a part yet, and keeps the order. */
function withVariables(parts: readonly TemplatePart[], variables: readonly Span[]): TemplatePart[] {
  const newVariables = variables.filter(({ start, end }) => endOfLast(parts, end - 1) <= start)
  return [...parts, ...newVariables.map(span => ({ ...span, ...OUTPUT }))].sort((a, b) => a.start - b.start)
}

/** Checks whether a part extends past the scalar or comment in which it starts, or covers several of them. */
function hidesContent({ start, end }: Span, texts: readonly Span[]): boolean {
  const enclosingEnd = endOfLast(texts, start)
  if (enclosingEnd > start) return end > enclosingEnd
  return findLastIndexBefore(texts, end - 1) - findLastIndexBefore(texts, start) > 1
}

/** The end of the last span that starts at or before the offset. */
const endOfLast = (spans: readonly Span[], offset: number): number =>
  spans[findLastIndexBefore(spans, offset)]?.end ?? 0

/** The scalars and aliases that have a text. */
function leavesOf(root: Node | undefined): Node[] {
  const leaves: Node[] = []
  const waiting = root ? [root] : []
  for (let node = waiting.pop(); node; node = waiting.pop()) {
    if (!isCollection(node)) leaves.push(node)
    else for (const child of childrenOf(node)) waiting.push(...('key' in child ? [child.key] : []), child.value)
  }
  return leaves.filter(({ start, end }) => end > start)
}
