import { findTemplateParts } from './find-parts.ts'
import type { TemplatePart } from './part.ts'

const DEFINE = /\{\{-?\s*define\s/y
const MAY_DEFINE = /\{\{-?\s*define\s/

/**
 * The offsets where a definition of Helm starts or ends. Each is a text of its own, which other templates include. Without
 * any other text in between, the end of one is the start of the next.
 */
export function findDefinitionBounds(text: string): number[] {
  if (!MAY_DEFINE.test(text)) return []
  const bounds: number[] = []
  const open: TemplatePart[] = []
  for (const part of findTemplateParts(text)) {
    if (part.kind === 'open') open.push(part)
    const opening = part.kind === 'close' ? open.pop() : undefined
    if (opening && open.length === 0 && isDefinition(text, opening)) bounds.push(...linesOf(text, opening, part))
  }
  return bounds.filter((at, i) => text.slice(bounds[i - 1] ?? 0, at).trim() !== '' && text.slice(at).trim() !== '')
}

function isDefinition(text: string, { start }: TemplatePart): boolean {
  DEFINE.lastIndex = start
  return DEFINE.test(text)
}

/** The start of the first line, and the end of the last one; none if they are not only for the definition. */
function linesOf(text: string, { start }: TemplatePart, { end }: TemplatePart): number[] {
  const first = text.lastIndexOf('\n', start) + 1
  const after = text.indexOf('\n', end) + 1 || text.length
  return text.slice(first, start).trim() === '' && text.slice(end, after).trim() === '' ? [first, after] : []
}

const ELSE_OBJECT =
  /^\{\{-? ?else\b[^\n]{0,200}\}\}[ \t\r]{0,20}\n(?:[ \t]{0,20}(?:#[^\n]{0,200}|\{\{-? ?\$[^\n]{0,200}|\r)?\n){0,10}(?:apiVersion|kind):/gm

/**
 * The offsets of each "else" between a role and a binding. They need no "---", because only one of them is written. Objects with
 * the same fields stay one document, so that answers depend on the condition.
 */
export function findAlternativeBounds(text: string): number[] {
  if (!text.includes('{{')) return []
  const bounds = Array.from(text.matchAll(ELSE_OBJECT), ({ index }) => index)
  const bodies = [0, ...bounds].map((from, i) => /^(?:rules|roleRef):/m.exec(text.slice(from, bounds[i]))?.[0])
  return bounds.filter((_, i) => bodies[i] && bodies[i + 1] && bodies[i] !== bodies[i + 1])
}
