import assert from 'node:assert/strict'
import type { Position, Range, TextEdit } from '../../server/src/api/text.ts'
import { lineStartsOf } from '../../server/src/yaml/lines.ts'

function offsetsIn(text: string): (position: Position) => number {
  const starts = lineStartsOf(text)
  return ({ line, character }) => (starts[line] ?? text.length) + character
}

/** Returns the substring that a range covers. */
export function textIn(text: string, { start, end }: Range): string {
  const offsetOf = offsetsIn(text)
  return text.slice(offsetOf(start), offsetOf(end))
}

/** The text after edits in any order, as an editor makes them. */
export function withEdits(text: string, edits: readonly TextEdit[]): string {
  const offsetOf = offsetsIn(text)
  const sorted = edits
    .map(({ range, newText }) => ({ start: offsetOf(range.start), end: offsetOf(range.end), newText }))
    .sort((a, b) => a.start - b.start || a.end - b.end)
  const parts: string[] = []
  let at = 0
  for (const { start, end, newText } of sorted) {
    assert.ok(start >= at, 'edits overlap')
    parts.push(text.slice(at, start), newText)
    at = end
  }
  return [...parts, text.slice(at)].join('')
}
