import { findParts } from './find-parts.ts'
import type { TemplatePart } from './part.ts'

const DEFINE = /\{\{-?\s*define\s/y
const MAY_DEFINE = /\{\{-?\s*define\s/

/**
 * The offsets where a definition of Helm starts or ends. Each is a text of its own, which other templates include. Without
 * any other text in between, the end of one is the start of the next.
 */
export function definitionBounds(text: string): number[] {
  if (!MAY_DEFINE.test(text)) return []
  const bounds: number[] = []
  const open: TemplatePart[] = []
  for (const part of findParts(text)) {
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

const ELSE_OBJECT = /^\{\{-? ?else\b[^\n]{0,200}\}\}\s{1,20}^(?:apiVersion|kind):/gm

/** The offsets of each "else" between two objects. They need no "---", because only one of them is written. */
export function alternativeBounds(text: string): number[] {
  if (!text.includes('{{')) return []
  const bounds = Array.from(text.matchAll(ELSE_OBJECT), ({ index }) => index)
  const isObject = (from?: number, to?: number) =>
    [/^apiVersion:/m, /^kind:/m, /^metadata:/m].every(key => key.test(text.slice(from, to)))
  return bounds.filter(
    (at, i) =>
      isObject(bounds[i - 1], at) && isObject(at, bounds[i + 1]) && !hasSharedEnd(text.slice(at, bounds[i + 1])),
  )
}

/** Whether YAML follows the end of the condition in which a text starts. It would belong to both objects. */
function hasSharedEnd(text: string): boolean {
  let depth = 1
  for (const { kind, end } of findParts(text)) {
    if (kind === 'open') depth++
    if (kind === 'close' && --depth === 0) return /^ *[\w-]/m.test(text.slice(end))
  }
  return false
}
