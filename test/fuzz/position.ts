import type { Position } from '../../server/src/api/text.ts'
import { lineAt, lineStartsOf } from '../../server/src/yaml/lines.ts'

/** Converts an offset to a cursor position, which is never between CR and LF. */
export function positionAt(text: string, offset: number): Position {
  const starts = lineStartsOf(text)
  const at = Math.min(offset, text.length)
  const line = lineAt(starts, at)
  const isInBreak = text[at - 1] === '\r' && text[at] === '\n'
  return { line, character: at - (starts[line] ?? 0) - (isInBreak ? 1 : 0) }
}
