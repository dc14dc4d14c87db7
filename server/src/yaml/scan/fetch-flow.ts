import { OPEN_BRACKET } from './characters.ts'
import { isAtEntry } from './entry-line.ts'
import { makeToken, pushIndicator, pushToken } from './queue.ts'
import {
  codeAt,
  isAtDocumentMarker,
  MAX_DEPTH,
  reportErrorAt,
  type Scanner,
  type SimpleKey,
  stopScanning,
} from './scanner.ts'
import { forgetToken, removeSimpleKey, saveSimpleKey } from './simple-key.ts'
import { FLOW_ENTRY, FLOW_MAPPING_END, FLOW_SEQUENCE_END } from './token.ts'

export function fetchFlowStart(s: Scanner, kind: number): void {
  const keyLevel = saveSimpleKey(s)
  enterFlow(s)
  s.simpleKeyAllowed = true
  const start = s.pos++
  pushToken(s, makeToken(s, kind, start, s.pos), keyLevel)
}

export function fetchFlowEnd(s: Scanner, kind: number): void {
  removeSimpleKey(s)
  leaveFlow(s)
  s.simpleKeyAllowed = false
  pushIndicator(s, kind, 1)
}

export function fetchFlowEntry(s: Scanner): void {
  removeSimpleKey(s)
  s.simpleKeyAllowed = true
  pushIndicator(s, FLOW_ENTRY, 1)
}

/** Whether the open brackets have to be treated as not closed. */
export const isFlowCutOff = (s: Scanner): boolean =>
  s.pos >= s.end || isAtDocumentMarker(s) || (s.pos > s.bracketsClosedUntil && isAtEntry(s))

/** Reports each unclosed bracket, and inserts its closing token after the last token. */
export function closeFlows(s: Scanner): void {
  while (s.flowLevel > 0) {
    const { opened: bracketOffset } = s.keys[s.flowLevel] as SimpleKey
    const isSequence = codeAt(s, bracketOffset) === OPEN_BRACKET
    reportErrorAt(s, isSequence ? 'missingCommaInList' : 'missingCommaInMapping', bracketOffset, bracketOffset + 1)
    removeSimpleKey(s)
    leaveFlow(s)
    const { end } = s.queue[s.queue.length - 1] ?? { end: s.pos }
    s.queue.push(makeToken(s, isSequence ? FLOW_SEQUENCE_END : FLOW_MAPPING_END, end, end))
  }
  s.simpleKeyAllowed = true
}

/** Enters a "[" or "{". Each nesting level has one record for a possible key, which is reused to avoid allocations. */
function enterFlow(s: Scanner): void {
  s.flowLevel++
  const tokenNumber = s.parsed + s.queue.length - s.head
  const reusableKey = s.keys[s.flowLevel]
  if (reusableKey === undefined)
    s.keys.push({ possible: false, required: false, tokenNumber, start: s.pos, line: 0, column: 0, opened: s.pos })
  else {
    reusableKey.possible = false
    reusableKey.required = false
    reusableKey.tokenNumber = tokenNumber
    reusableKey.opened = s.pos
  }
  if (s.flowLevel > MAX_DEPTH) stopScanning(s, `exceeded max depth of ${MAX_DEPTH}`)
}

/**
 * Leaves a flow level. As in go-yaml, the level's simple key initially has the opening bracket's token number, so this
 * stops an empty "[]" or "{}" from being a key: `[]: 1` is an empty list followed by other text.
 */
function leaveFlow(s: Scanner): void {
  if (s.flowLevel === 0) return
  forgetToken(s, (s.keys[s.flowLevel] as SimpleKey).tokenNumber)
  s.flowLevel--
}
