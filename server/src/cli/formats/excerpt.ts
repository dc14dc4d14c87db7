import type { Range } from '../../api/text.ts'
import { toPrintableLine } from '../../base/printable.ts'

/** A line of a file as a terminal shows it, and the carets below it. */
interface Excerpt {
  line: string
  carets: string
}

const SHOWN_BEFORE = 100
const SHOWN = 160

/** The range's first line; for a very long line, the part around the start. */
export function extractExcerpt(lines: readonly string[], { start, end }: Range): Excerpt {
  const line = lines[start.line] ?? ''
  const markEnd = end.line === start.line ? end.character : line.trimEnd().length
  const windowStart = start.character > SHOWN_BEFORE ? start.character - SHOWN_BEFORE : 0
  const windowEnd = Math.min(line.length, windowStart + SHOWN)
  const before = cellsOf(line.slice(windowStart, start.character))
  const marked = cellsOf(line.slice(start.character, Math.min(Math.max(markEnd, start.character), windowEnd)))
  const after = cellsOf(line.slice(Math.min(Math.max(markEnd, start.character), windowEnd), windowEnd))
  const cutBefore = windowStart > 0 ? '…' : ''
  const cutAfter = windowEnd < line.length ? '…' : ''
  return {
    line: cutBefore + before.text + marked.text + after.text + cutAfter,
    carets: ' '.repeat(cutBefore.length + before.width) + '^'.repeat(Math.max(marked.width, 1)),
  }
}

const WIDE =
  /\p{Script=Han}|\p{Script=Hangul}|\p{Script=Hiragana}|\p{Script=Katakana}|\p{Emoji_Presentation}|[\uff01-\uff60]/u
const NO_WIDTH = /\p{Mn}|\p{Me}|\p{Cf}/u

function cellsOf(text: string): { text: string; width: number } {
  let shown = ''
  let width = 0
  for (const char of text) {
    const cell = char === '\t' ? '  ' : toPrintableLine(char)
    shown += cell
    width += char === '\t' ? cell.length : displayWidthOf(cell)
  }
  return { text: shown, width }
}

function displayWidthOf(char: string): number {
  if (NO_WIDTH.test(char)) return 0
  return WIDE.test(char) ? 2 : 1
}
