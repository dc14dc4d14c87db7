import type { Range } from '../../../api/text.ts'
import { formatScalar, type Quote } from '../../../yaml/edit/quote.ts'
import { lineAt } from '../../../yaml/lines.ts'
import type { Span } from '../../../yaml/tree.ts'
import { type Completion, MARK } from './completion.ts'
import type { Cursor } from './cursor.ts'

/** The word at the cursor: the range to replace, and how its text is quoted. */
export interface TypedWord {
  range: Range
  /** The word's range including its quotes. */
  whole: Range
  /** undefined for a word without quotes. */
  quote: '"' | "'" | undefined
  /** Text to add at the end if a quote is still open. */
  close: string
  /** The spaces directly before the word on its line. */
  gap: Range
  /** True if only spaces precede the word on its line. */
  ownLine: boolean
  /** True if a colon follows the word. */
  isKey: boolean
  /** The word's 0-based column in the object's document, counting the inserted `Cursor.lead`. */
  column: number
  /** The column of the line's first character that is not a space, or of the word. */
  indent: number
}

/** The word at the cursor. For a word that spans several lines, only the part before the cursor on its own line. */
export function typedWordAt(cursor: Cursor): TypedWord {
  const { object, offset, spot } = cursor
  const { text, lineStarts } = object.document
  const lineStart = lineStarts[lineAt(lineStarts, offset)] ?? 0
  const start = Math.max(spot.span.start, lineStart)
  const first = text[start]
  const quote = start === spot.span.start && (first === '"' || first === "'") ? first : undefined
  const hasClosingQuote =
    quote !== undefined && spot.span.end > offset + MARK.length && text[spot.span.end - 1] === quote
  const endInQuotes = hasClosingQuote ? spot.span.end - 1 : offset + MARK.length
  const span: Span = quote ? { start: start + 1, end: endInQuotes } : { start, end: endOfWord(text, spot.span, offset) }
  // The original text, without what was inserted before the word.
  const linePrefix = text.slice(lineStart, start - cursor.lead.length)
  const trimmedPrefix = linePrefix.trimEnd()
  const range = cursor.toRange(span)
  return {
    range,
    gap: {
      start: { ...range.start, character: range.start.character - linePrefix.length + trimmedPrefix.length },
      end: range.start,
    },
    whole: cursor.toRange({ start, end: hasClosingQuote ? span.end + 1 : span.end }),
    quote,
    close: quote && !hasClosingQuote ? quote : '',
    ownLine: trimmedPrefix === '',
    isKey: /^["']?[ \t]*:(?:\s|$)/.test(text.slice(span.end, span.end + 100)),
    column: start - lineStart,
    indent: linePrefix.length - linePrefix.trimStart().length,
  }
}

function endOfWord(text: string, { end }: Span, offset: number): number {
  const lineBreak = /[\r\n]/.exec(text.slice(offset, end))
  return lineBreak ? offset + lineBreak.index : Math.max(end, offset + MARK.length)
}

/** For insertions that begin with a line break: removes the spaces after the key. */
export const rangeBelowKey = ({ range, gap }: TypedWord): Pick<Completion, 'range' | 'removes'> => ({
  range,
  ...(gap.start.character < gap.end.character && { removes: gap }),
})

/** Formats a string to replace the typed word. Keeps a quote that is already typed, and otherwise uses `style`. */
export function quoteForToken(text: string, { quote, close }: TypedWord, style: Quote, inFlow: boolean): string {
  if (quote === undefined) return formatScalar(text, style, inFlow)
  const whole = formatScalar(text, quote === '"' ? 'double' : 'single', inFlow)
  return whole.slice(1, -1) + close
}
