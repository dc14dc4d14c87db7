import { type Rejected, requestProblem } from './problem.ts'

export interface Word {
  /** Without quotes and backslashes. */
  text: string
  /** The UTF-16 offset in the whole text. */
  offset: number
  /** Quoted words are never keywords. */
  quoted: boolean
}

/** Splits a line as a shell does, with spaces, quotes and backslashes; `from` is the start of the line. */
export function splitShellWords(line: string, from = 0): Word[] | Rejected {
  const words: Word[] = []
  let at = skipBlanks(line, from)
  while (at < line.length) {
    const wordResult = readWord(line, at)
    if ('problem' in wordResult) return wordResult
    words.push(wordResult.word)
    at = skipBlanks(line, wordResult.end)
  }
  return words
}

const isSpaceInLine = (char: string | undefined): boolean =>
  char === ' ' || char === '\t' || char === '\n' || char === '\r'

function skipBlanks(line: string, at: number): number {
  let next = at
  while (isSpaceInLine(line[next]) || isLoneBackslash(line, next)) next++
  return next
}

/**
 * Checks for a leftover line continuation: a backslash before whitespace or at the end. An input box turns the line
 * break into a space.
 */
const isLoneBackslash = (line: string, at: number): boolean =>
  line[at] === '\\' && (at + 1 === line.length || isSpaceInLine(line[at + 1]))

/** The length of a backslash and the line break after it, which a shell removes; 0 for any other text. */
const lengthOfContinuation = (line: string, at: number): number =>
  /^\\\r?\n/.exec(line.slice(at, at + 3))?.[0].length ?? 0

function readWord(line: string, offset: number): { word: Word; end: number } | Rejected {
  let text = ''
  let quoted = false
  let at = offset
  while (at < line.length && !isSpaceInLine(line[at])) {
    const char = line[at] ?? ''
    if (char === '"' || (char === "'" && !isApostrophe(line, at))) {
      const quotedPart = readQuoted(line, at, char)
      if (!quotedPart) return requestProblem(at, `The quote ${char} is not closed.`)
      text += quotedPart.text
      quoted = true
      at = quotedPart.end
    } else if (char === '\\' && lengthOfContinuation(line, at) > 0) {
      at += lengthOfContinuation(line, at)
    } else if (char === '\\' && at + 1 < line.length) {
      text += line[at + 1]
      quoted = true
      at += 2
    } else {
      text += char
      at++
    }
  }
  return { word: { text, offset, quoted }, end: at }
}

/** Whether the ' at this offset belongs to an English word, as in "don't" or "users'", and so opens no quote. */
function isApostrophe(line: string, at: number): boolean {
  if (!/\p{L}/u.test(line[at - 1] ?? '')) return false
  return /^'(?:[dmst]|ll|re|ve)(?:[\s.,:;)]|$)/.test(line.slice(at, at + 4)) || !line.includes("'", at + 1)
}

/**
 * Reads a quoted string, or returns undefined if it is not closed. In double quotes, a backslash escapes itself and the
 * quote.
 */
function readQuoted(line: string, start: number, quote: string): { text: string; end: number } | undefined {
  let text = ''
  for (let at = start + 1; at < line.length; at++) {
    const char = line[at] ?? ''
    const next = line[at + 1]
    if (char === quote) return { text, end: at + 1 }
    if (quote === '"' && char === '\\' && (next === '"' || next === '\\')) {
      text += next
      at++
    } else text += char
  }
  return undefined
}

const KEYWORDS: ReadonlySet<string> = new Set(['as', 'in', 'group', 'groups', 'nobody'])

/** The text as one word for `splitShellWords`, quoted if necessary. */
export const quoteShellWord = (text: string): string =>
  /^[A-Za-z0-9_./:@%+~][A-Za-z0-9_./:@%+~=,*-]*$/.test(text) && !KEYWORDS.has(text)
    ? text
    : `"${text.replace(/["\\]/g, '\\$&')}"`
