import { deletion, type SpanEdit } from '../../../../../yaml/span-edit.ts'
import { type JsonScanner, reportExtraText, reportJsonFault } from './scanner.ts'

/** Quotes used by word processors and in other languages. */
const TYPOGRAPHIC = '“”„‟«»‘’‚‛´'

export const isQuote = (character: string): boolean => character !== '' && `"'\`${TYPOGRAPHIC}`.includes(character)

const HEX = /^[0-9a-fA-F]{4}$/

/** Reads a string in any kind of quotes; returns false if it does not end on its line. */
export function readJsonString(s: JsonScanner): boolean {
  const { text } = s
  const hasEscapedQuotes = text[s.pos] === '\\'
  const start = s.pos
  if (hasEscapedQuotes) reportExtraText(s, 'backslash', s.pos, ++s.pos)
  const openingQuote = text.charAt(s.pos++)
  const contentEdits: SpanEdit[] = []
  for (;;) {
    const character = text.charAt(s.pos)
    if (character === '' || character === '\n' || character === '\r') return openString(s, start)
    if (hasEscapedQuotes && character === '\\' && text[s.pos + 1] === '"') break
    if (isEnd(text, s.pos, openingQuote)) break
    readCharacter(s, character, openingQuote, contentEdits)
  }
  if (text[s.pos] === '\\') reportExtraText(s, 'backslash', s.pos, ++s.pos)
  const closingQuote = text.charAt(s.pos++)
  reportWrongQuotes(s, hasEscapedQuotes ? start + 1 : start, openingQuote, closingQuote, contentEdits)
  return true
}

function openString(s: JsonScanner, start: number): false {
  reportJsonFault(s, 'open string', start, s.pos)
  return false
}

/** Whether a character ends the string: the same quote, or a typographic one followed by something that can only follow a string. */
function isEnd(text: string, at: number, open: string): boolean {
  const character = text.charAt(at)
  if (character === open) return open !== "'" || endsString(text, at + 1)
  if (!isQuote(character) || open === "'") return false
  const isSloppy = TYPOGRAPHIC.includes(open) || TYPOGRAPHIC.includes(character)
  return isSloppy && endsString(text, at + 1)
}

const endsString = (text: string, at: number): boolean => /^\s*(?:[,:\]}#]|\/[/*]|$)/.test(text.slice(at))

function readCharacter(s: JsonScanner, character: string, open: string, inside: SpanEdit[]): void {
  const { text } = s
  if (character === '\\') readEscape(s)
  else {
    if (character < ' ') reportJsonFault(s, 'control character', s.pos, s.pos + 1)
    if (character === '"' && open !== '"') inside.push({ span: { start: s.pos, end: s.pos }, newText: '\\' })
    s.pos += String.fromCodePoint(text.codePointAt(s.pos) as number).length
  }
}

/** Reports a backslash that does not start a valid escape. */
function readEscape(s: JsonScanner): void {
  const next = s.text.charAt(s.pos + 1)
  const isKnown =
    next === 'u' ? HEX.test(s.text.slice(s.pos + 2, s.pos + 6)) : next !== '' && '"\\/bfnrt'.includes(next)
  if (isKnown) s.pos += 2
  else reportExtraText(s, 'backslash', s.pos, ++s.pos)
}

function reportWrongQuotes(
  s: JsonScanner,
  start: number,
  openingQuote: string,
  closingQuote: string,
  contentEdits: readonly SpanEdit[],
): void {
  if (openingQuote === '"' && closingQuote === '"') return
  const type = openingQuote === "'" || openingQuote === '`' ? 'single quotes' : 'typographic quotes'
  const quoteEdits = [deletion(start, start + 1), deletion(s.pos - 1, s.pos)].map(edit => ({ ...edit, newText: '"' }))
  reportJsonFault(s, type, start, s.pos, [...quoteEdits, ...contentEdits])
}
