/** Finds the end of a JSON object without building it. JSON.parse cannot do that: it rejects whatever follows. */

export type JsonScan =
  | { type: 'complete'; end: number }
  /** `open` has the offsets of the brackets that were not closed. */
  | { type: 'damaged'; open: readonly number[] }
  /** The text ends too early. For each open bracket, `latest` has the offset of an object's last key or a list's last comma. */
  | { type: 'incomplete'; open: readonly number[]; latest: readonly number[] }

type Expected = 'value' | 'key' | 'colon' | 'comma'

/** maxNestingDepth of Go's encoding/json. */
const GO_NESTING_DEPTH = 10_000

const SCALAR = /[\w.+-]+/y

/** Scans the object that starts at `start`. Only the structure is checked, and not numbers, words or escapes. */
export function scanJsonObject(text: string, start: number): JsonScan {
  const open = [start]
  const latest = [start]
  let expected: Expected | undefined = 'key'
  for (let at = start + 1; at < text.length;) {
    if (text.charCodeAt(at) <= SPACE) {
      at++
      continue
    }
    const char = text[at]
    let end = at + 1
    if (char === '"') {
      if (expected === 'key') latest[open.length - 1] = at
      end = endOfString(text, at)
      expected = AFTER_STRING[expected]
    } else if (char === ':') expected = expected === 'colon' ? 'value' : undefined
    else if (char === ',') {
      expected = expected === 'comma' ? firstIn(text[open.at(-1) ?? start]) : undefined
      latest[open.length - 1] = at
    } else if (char === '{' || char === '[') {
      latest[open.length] = at
      expected = expected === 'value' && open.push(at) <= GO_NESTING_DEPTH ? firstIn(char) : undefined
    } else if (char === '}' || char === ']') {
      const first = firstIn(text[open.at(-1) ?? start])
      if ((char === ']') !== (first === 'value') || (expected !== 'comma' && expected !== first)) expected = undefined
      else if (open.pop() === start) return { type: 'complete', end }
      else expected = 'comma'
    } else {
      end = endOfMatch(SCALAR, text, at)
      expected = expected === 'value' ? 'comma' : undefined
    }
    if (expected === undefined || end < 0) return { type: 'damaged', open }
    at = end
  }
  return { type: 'incomplete', open, latest }
}

const AFTER_STRING: Readonly<Partial<Record<Expected, Expected>>> = { key: 'colon', value: 'comma' }

const firstIn = (bracket: string | undefined): Expected => (bracket === '[' ? 'value' : 'key')

const [SPACE, QUOTE] = [32, 34]

/** This is three times as fast as a loop. Without a bound, millions of escapes would overflow its stack. */
const STRING_CONTENT = /[^"\\\n]*(?:\\[^\n][^"\\\n]*){0,1000}/y

/** Returns -1 if the line ends within the string, and the text's length if the text does. */
export function endOfString(text: string, start: number): number {
  for (let at = start + 1; at < text.length;) {
    const end = endOfMatch(STRING_CONTENT, text, at)
    if (text.charCodeAt(end) === QUOTE) return end + 1
    if (text[end] === '\n') return -1
    // Only a backslash at the end of a line or of the text matches nothing.
    at = Math.max(end, at + 1)
  }
  return text.length
}

/** Returns the end of a sticky pattern's match at `start`, or -1. */
export function endOfMatch(pattern: RegExp, text: string, start: number): number {
  pattern.lastIndex = start
  return pattern.test(text) ? pattern.lastIndex : -1
}
