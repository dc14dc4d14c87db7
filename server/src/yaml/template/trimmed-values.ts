/**
 * Keeps a value in one piece if Go's trim markers join its lines. Helm prints `name: edit` for this text:
 *
 *     name: {{ if .wide -}}
 *     edit
 *     {{- end }}
 */

import type { PartKind, TemplatePart } from './part.ts'

const DEPTH_CHANGES: Readonly<Record<PartKind, number>> = { open: 1, close: -1, middle: 0, output: 0, silent: 0 }

/** What precedes a value on its line: the end of "name: ", or the dash of a list item. */
const VALUE_INDICATORS = [': ', '- ']

/** A text that starts with a key, such as "\n  resourceNames: [web]". */
const LEADING_KEY = /^\s*[\w./-]+:\s/

/**
 * Extends the parts of each block that starts a value over the white space that their trim markers remove. The value ends with
 * its block, or at the first line break that is printed.
 */
export function withTrimmedLineBreaks(text: string, parts: readonly TemplatePart[]): TemplatePart[] {
  let depth = 0
  let previousEnd = 0
  return parts.map((part, index) => {
    const start = depth > 0 ? findTrimmedStart(text, part, previousEnd) : part.start
    if (depth > 0 && text.slice(previousEnd, start).includes('\n')) depth = 0
    const isInValue = depth > 0 || (opensValue(text, part) && !startsWithKey(text, parts, index))
    if (!isInValue) return part
    depth += DEPTH_CHANGES[part.kind]
    previousEnd = depth > 0 ? findTrimmedEnd(text, part) : part.end
    return { ...part, start, end: previousEnd }
  })
}

const opensValue = (text: string, part: TemplatePart): boolean =>
  part.kind === 'open' &&
  trimsAfter(text, part) &&
  VALUE_INDICATORS.some(indicator => text.endsWith(indicator, part.start))

/** After a dash, the block that a part opens can also start with the first key of the item, maybe inside further blocks. */
function startsWithKey(text: string, parts: readonly TemplatePart[], index: number): boolean {
  let contentStart = parts[index]?.end ?? 0
  for (let i = index + 1; parts[i]?.kind === 'open'; i++) {
    const { start, end } = parts[i] as TemplatePart
    if (text.slice(contentStart, start).trim() !== '') break
    contentStart = end
  }
  return LEADING_KEY.test(text.slice(contentStart))
}

const trimsBefore = (text: string, { start }: TemplatePart): boolean => text.startsWith('{{-', start)

const trimsAfter = (text: string, { end }: TemplatePart): boolean => text.endsWith('-}}', end)

const findTrimmedStart = (text: string, part: TemplatePart, previousEnd: number): number =>
  trimsBefore(text, part) ? previousEnd + text.slice(previousEnd, part.start).trimEnd().length : part.start

const findTrimmedEnd = (text: string, part: TemplatePart): number =>
  trimsAfter(text, part) ? text.length - text.slice(part.end).trimStart().length : part.end
