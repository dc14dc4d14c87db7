import { rollIndent } from './indent.ts'
import { insertToken, makeToken } from './queue.ts'
import { codeAt, endOfLine, reportErrorAt, type Scanner, type SimpleKey } from './scanner.ts'
import { BLOCK_MAPPING_START, KEY, type Token, VALUE } from './token.ts'

/** In characters, from the start of the key to its ":". */
const MAX_KEY_LENGTH = 1024

/** Checks whether the key at `start` exceeds `MAX_KEY_LENGTH`, counted in code points and not in UTF-16 units. */
function isTooLong(s: Scanner, start: number): boolean {
  const units = s.pos - start
  if (units <= MAX_KEY_LENGTH) return false
  if (units > 2 * MAX_KEY_LENGTH) return true
  let characters = units
  for (let i = start; i < s.pos; i++) if ((codeAt(s, i) & 0xfc00) === 0xdc00) characters--
  return characters > MAX_KEY_LENGTH
}

function missingColon(s: Scanner, key: SimpleKey): void {
  reportErrorAt(s, 'missingColon', key.start, endOfLine(s, key.start))
  completeKey(s, key)
}

/** Whether the key can still get its ":". A key has to end on its line. */
export function isValidSimpleKey(s: Scanner, key: SimpleKey): boolean {
  if (!key.possible) return false
  if (key.line < s.line || isTooLong(s, key.start)) {
    if (key.required) missingColon(s, key)
    key.possible = false
    return false
  }
  return true
}

/**
 * Records that the next token may turn out to be a key, if a ":" follows. Returns the flow nesting level of the record,
 * or -1 if no key can start here.
 */
export function saveSimpleKey(s: Scanner): number {
  if (!s.simpleKeyAllowed) return -1
  removeSimpleKey(s)
  const key = s.keys[s.flowLevel] as SimpleKey
  key.possible = true
  key.column = s.pos - s.lineStart
  key.required = s.flowLevel === 0 && s.indent === key.column
  key.tokenNumber = s.parsed + s.queue.length - s.head
  key.start = s.pos
  key.line = s.line
  return s.flowLevel
}

/** Marks a token as no longer starting a simple key, if it is still in the queue. */
export function forgetToken(s: Scanner, tokenNumber: number): void {
  const waiting = s.queue[s.head + tokenNumber - s.parsed]
  if (waiting !== undefined) waiting.keyLevel = -1
}

/** Discards the candidate key of the current flow level. Reports a missing colon if a key was required. */
export function removeSimpleKey(s: Scanner): void {
  const key = s.keys[s.flowLevel] as SimpleKey
  if (!key.possible) return
  if (key.required) missingColon(s, key)
  key.possible = false
  forgetToken(s, key.tokenNumber)
}

/** Adds the missing colon of a key after its last token. */
function completeKey(s: Scanner, key: SimpleKey): void {
  const at = key.tokenNumber - s.parsed
  key.possible = false
  key.required = false
  if (at < 0) return
  insertToken(s, at, makeToken(s, KEY, key.start, key.start))
  rollIndent(s, key.column, at, BLOCK_MAPPING_START, key.start)
  const { end } = s.queue[s.queue.length - 1] as Token
  s.queue.push(makeToken(s, VALUE, end, end))
}
