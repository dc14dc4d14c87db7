import { finishJsonScan, readClosingBracket, readComma, reportTrailingComma } from './ends.ts'
import type { Fault } from './fault.ts'
import {
  createJsonScanner,
  finishJsonValue,
  isInJsonObject,
  type JsonScanner,
  reportJsonFault,
  reportMissingText,
  reportUnreadable,
} from './scanner.ts'
import { isQuote, readJsonString } from './strings.ts'
import { readTrailingText, recoverMissingBraces, skipJsonWhitespace } from './whole.ts'

/** The depth of nested brackets that is read: a valid annotation needs two. */
const DEPTH = 50

/** The recognized faults of the JSON, in order. */
export function scanJsonFaults(text: string): Fault[] {
  const s = createJsonScanner(text)
  while (step(s));
  return s.faults
}

/** Reads the next token; returns false at the end, or if the rest cannot be interpreted. */
function step(s: JsonScanner): boolean {
  skipJsonWhitespace(s)
  const character = s.text.charAt(s.pos)
  if (character === '') return finishJsonScan(s)
  if (character === '}' || character === ']') return readClosingBracket(s, character)
  if (character === ',') return readComma(s)
  if (character === ':') return readColon(s)
  if (s.expected === 'nothing') return readTrailingText(s, character)
  if (s.expected === 'colon') {
    const sign = /^(?:=>?|-?>)/.exec(s.text.slice(s.pos, s.pos + 2))?.[0]
    if (sign) return replaceBy(s, 'missing colon', sign.length, ':', 'value')
    reportMissingText(s, 'missing colon', ':')
    s.expected = 'value'
  }
  if (s.expected === 'comma') {
    if (character === ';') return replaceBy(s, 'missing comma', 1, ',', isInJsonObject(s) ? 'key' : 'value')
    reportMissingText(s, 'missing comma', ',')
    s.expected = isInJsonObject(s) ? 'key' : 'value'
  }
  return s.expected === 'key' || s.expected === 'first key' ? readKey(s, character) : readValue(s, character)
}

/** Reports and skips a wrong separator, such as "=" for ":". Returns true, because the scan can continue. */
function replaceBy(
  s: JsonScanner,
  type: 'missing colon' | 'missing comma',
  length: number,
  separator: string,
  next: 'key' | 'value',
) {
  reportJsonFault(s, type, s.pos, s.pos + length, [{ span: { start: s.pos, end: s.pos + length }, newText: separator }])
  s.pos += length
  s.expected = next
  return true
}

function readColon(s: JsonScanner): boolean {
  const at = s.pos
  if (s.expected === 'nothing') return recoverMissingBraces(s) && readToWrapEnd(s)
  if (s.expected !== 'colon') return reportUnreadable(s, at, at + 1)
  s.pos++
  s.expected = 'value'
  return true
}

/** Reads the rest as the content of the object whose braces are added. */
function readToWrapEnd(s: JsonScanner): boolean {
  for (;;) {
    skipJsonWhitespace(s)
    if (s.pos >= s.text.length && s.frames.length === 1 && s.expected !== 'colon' && s.expected !== 'value') {
      reportTrailingComma(s)
      return false
    }
    if (!step(s)) return false
  }
}

function readKey(s: JsonScanner, character: string): boolean {
  if (isQuote(character) || character === '\\') {
    if (!canReadString(s) || !readJsonString(s)) return false
  } else {
    const word = wordAt(s)
    if (word === '') return reportUnreadable(s, s.pos, s.pos + 1)
    readWord(s, 'bare key', word)
  }
  s.end = s.pos
  s.expected = 'colon'
  return true
}

function readValue(s: JsonScanner, character: string): boolean {
  if (s.frames.length === 0) s.rootStart = s.pos
  if (character === '{' || character === '[') {
    if (s.frames.length === DEPTH) return reportUnreadable(s, s.pos, s.pos + 1)
    s.frames.push({ bracket: character, entries: 0 })
    s.expected = character === '{' ? 'first key' : 'first value'
    s.end = ++s.pos
    return true
  }
  if (isQuote(character) || character === '\\') {
    if (!canReadString(s) || !readJsonString(s)) return false
  } else {
    const word = wordAt(s)
    if (word === '') return reportUnreadable(s, s.pos, s.pos + 1)
    if (LITERAL.test(word)) s.pos += word.length
    else readWord(s, isKey(s, word) ? 'bare key' : 'bare word', word)
  }
  finishJsonValue(s)
  return true
}

/** Returns false and reports a fault for a backslash that is not followed by a quote. */
const canReadString = (s: JsonScanner): boolean =>
  s.text[s.pos] !== '\\' || s.text[s.pos + 1] === '"' || reportUnreadable(s, s.pos, s.pos + 1)

/** The first key of an object without braces. */
const isKey = (s: JsonScanner, word: string): boolean =>
  s.frames.length === 0 && /^[ \t]*:/.test(s.text.slice(s.pos + word.length))

/** Values that JSON allows without quotes. */
const LITERAL = /^(?:true|false|null|-?(?:0|[1-9]\d{0,30})(?:\.\d{1,30})?)$/

/** Returns the unquoted key or value at the scanner's position, without consuming it. */
function wordAt({ text, pos }: JsonScanner): string {
  const word = /(?:[^\s,:;=[\]{}"'`\\“”„«»‘’()<>/#]|\/(?![/*]))+/y
  word.lastIndex = pos
  return word.exec(text)?.[0] ?? ''
}

const OTHER_LITERAL = /^(?:true|false|none|nil|null|undefined)$/i

/** Reads a string without quotes. */
function readWord(s: JsonScanner, type: 'bare key' | 'bare word', word: string): void {
  const start = s.pos
  s.pos += word.length
  const edits = [
    { span: { start, end: start }, newText: '"' },
    { span: { start: s.pos, end: s.pos }, newText: '"' },
  ]
  const isText = (type === 'bare key' || s.frames.length > 0) && !OTHER_LITERAL.test(word)
  reportJsonFault(s, type, start, s.pos, isText ? edits : [])
}
