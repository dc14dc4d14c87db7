import { scanBlockScalar } from './block-scalar.ts'
import { rollIndent } from './indent.ts'
import { insertToken, makeToken, pushIndicator } from './queue.ts'
import { reportScanError, type Scanner, type SimpleKey } from './scanner.ts'
import { forgetToken, isValidSimpleKey, removeSimpleKey } from './simple-key.ts'
import { BLOCK_ENTRY, BLOCK_MAPPING_START, BLOCK_SEQUENCE_START, KEY, VALUE } from './token.ts'

export function fetchBlockEntry(s: Scanner): void {
  if (s.flowLevel === 0) {
    if (!s.simpleKeyAllowed) reportScanError(s, 'misplacedItem')
    rollIndent(s, s.pos - s.lineStart, -1, BLOCK_SEQUENCE_START, s.pos)
  }
  removeSimpleKey(s)
  s.simpleKeyAllowed = true
  pushIndicator(s, BLOCK_ENTRY, 1)
}

export function fetchKey(s: Scanner): void {
  if (s.flowLevel === 0) {
    if (!s.simpleKeyAllowed) reportScanError(s, 'misplacedKey')
    rollIndent(s, s.pos - s.lineStart, -1, BLOCK_MAPPING_START, s.pos)
  }
  removeSimpleKey(s)
  s.simpleKeyAllowed = s.flowLevel === 0
  pushIndicator(s, KEY, 1)
}

/**
 * Queues the token for ":". A simple key (one without "?") is only recognized at its colon, so its KEY token, and the
 * start of a new block mapping if needed, are inserted earlier in the queue.
 */
export function fetchValue(s: Scanner): void {
  const key = s.keys[s.flowLevel] as SimpleKey
  if (isValidSimpleKey(s, key)) {
    const queueIndex = key.tokenNumber - s.parsed
    forgetToken(s, key.tokenNumber)
    insertToken(s, queueIndex, makeToken(s, KEY, key.start, key.start))
    rollIndent(s, key.column, queueIndex, BLOCK_MAPPING_START, key.start)
    key.possible = false
    s.simpleKeyAllowed = false
  } else {
    if (s.flowLevel === 0) {
      if (!s.simpleKeyAllowed) {
        reportScanError(s, 'misplacedColon')
        s.pos++
        return
      }
      rollIndent(s, s.pos - s.lineStart, -1, BLOCK_MAPPING_START, s.pos)
    }
    s.simpleKeyAllowed = s.flowLevel === 0
  }
  pushIndicator(s, VALUE, 1)
}

export function fetchBlockScalar(s: Scanner, literal: boolean): void {
  removeSimpleKey(s)
  s.simpleKeyAllowed = true
  s.queue.push(scanBlockScalar(s, literal))
}
