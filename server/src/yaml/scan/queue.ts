import type { ScalarStyle } from '../tree.ts'
import type { Scanner } from './scanner.ts'
import { SCALAR, STREAM_END, type Token } from './token.ts'

/** The number of used tokens before the queue is shortened. */
const MAX_TAKEN = 256
/** The number of most recently consumed tokens that are not recycled, because the parser may still read them. */
const HELD = 8

/** Returns a token object to fill: one that is no longer used, or a new one. */
function spareToken(s: Scanner): Token {
  const spare = s.spare.pop()
  return spare ?? { kind: 0, start: 0, end: 0, text: '', suffix: '', style: 'plain', keyLevel: -1 }
}

export function makeToken(s: Scanner, kind: number, start: number, end: number): Token {
  const token = spareToken(s)
  token.kind = kind
  token.start = start
  token.end = end
  token.keyLevel = -1
  return token
}

export function makeScalarToken(s: Scanner, text: string, style: ScalarStyle, start: number, end: number): Token {
  const token = makeToken(s, SCALAR, start, end)
  token.text = text
  token.style = style
  return token
}

/** Adds a token that can start a key at that level; -1 for none. */
export function pushToken(s: Scanner, token: Token, keyLevel: number): void {
  token.keyLevel = keyLevel
  s.queue.push(token)
}

/** Adds a token of one to three characters, and skips them. */
export function pushIndicator(s: Scanner, kind: number, length: number): void {
  const start = s.pos
  s.pos += length
  s.queue.push(makeToken(s, kind, start, s.pos))
}

/**
 * Inserts a token at index `at` of the queue. Like in go-yaml, a negative index (the place is already gone) means the
 * end.
 */
export function insertToken(s: Scanner, at: number, token: Token): void {
  const { queue } = s
  queue.push(token)
  if (at < 0) return
  const place = s.head + at
  for (let i = queue.length - 1; i > place; i--) queue[i] = queue[i - 1] as Token
  queue[place] = token
}

/** Consumes the next token. STREAM_END stays in the queue, so that it can be peeked repeatedly. */
export function takeToken(s: Scanner): void {
  if ((s.queue[s.head] as Token).kind === STREAM_END) return
  s.available = false
  s.parsed++
  s.head++
  if (s.head < MAX_TAKEN) return
  for (let i = 0; i < MAX_TAKEN - HELD; i++) s.spare.push(s.queue[i] as Token)
  s.queue.splice(0, MAX_TAKEN)
  s.head = 0
}
