import { peekToken } from '../scan/peek.ts'
import { takeToken } from '../scan/queue.ts'
import { reportErrorAtToken } from '../scan/scanner.ts'
import {
  ALIAS,
  ANCHOR,
  BLOCK_END,
  BLOCK_ENTRY,
  BLOCK_MAPPING_START,
  BLOCK_SEQUENCE_START,
  DOCUMENT_END,
  DOCUMENT_START,
  FLOW_ENTRY,
  FLOW_MAPPING_END,
  FLOW_MAPPING_START,
  FLOW_SEQUENCE_END,
  FLOW_SEQUENCE_START,
  KEY,
  SCALAR,
  STREAM_END,
  TAG,
  type Token,
} from '../scan/token.ts'
import { innermostCollection } from './builder.ts'
import { closeCollection, openMapping, startChild } from './compose.ts'
import { joinDeeperBlock, reopenLastChild } from './compose-recovery.ts'
import {
  BLOCK_MAPPING_KEY,
  BLOCK_SEQUENCE_ENTRY,
  INDENTLESS_SEQUENCE_ENTRY,
  leaveParserState,
  type Parser,
} from './parser.ts'

/** How error recovery continues after an error that was recorded. Each step skips a token or ends a collection. */

export const endsDocument = (kind: number): boolean =>
  kind === STREAM_END || kind === DOCUMENT_START || kind === DOCUMENT_END

const startsFlow = (kind: number): boolean => kind === FLOW_SEQUENCE_START || kind === FLOW_MAPPING_START
const closesFlow = (kind: number): boolean => kind === FLOW_SEQUENCE_END || kind === FLOW_MAPPING_END
const startsNode = (kind: number): boolean =>
  startsFlow(kind) || kind === SCALAR || kind === ALIAS || kind === ANCHOR || kind === TAG || kind === KEY

/** Skips one token, or everything from a bracket to the one that closes it. */
function skipNode(p: Parser): void {
  let depth = 0
  do {
    const { kind } = peekToken(p.scanner)
    if (endsDocument(kind)) return
    if (startsFlow(kind)) depth++
    else if (closesFlow(kind)) depth--
    takeToken(p.scanner)
  } while (depth > 0)
}

/** Closes the collection at the end of the document; skips anything else. */
function leaveOrSkip(p: Parser, token: Token): void {
  if (endsDocument(token.kind)) {
    closeCollection(p.builder, -1)
    leaveParserState(p)
  } else skipNode(p)
}

/**
 * Recovers from an unexpected token in a block sequence. Under-indented keys are attached to the last item if it is a
 * mapping, and otherwise start a new item.
 */
export function recoverSequence(p: Parser, token: Token): void {
  if (token.kind !== KEY && token.kind !== BLOCK_MAPPING_START) {
    leaveOrSkip(p, token)
    return
  }
  if (!reopenLastChild(p.builder, 'mapping')) {
    startChild(p.builder, token.start)
    openMapping(p.builder, false, token.start, undefined)
  }
  p.states.push(BLOCK_SEQUENCE_ENTRY)
  p.state = BLOCK_MAPPING_KEY
  // A mapping without a start token gets no end token either, which `loose` records.
  const frame = innermostCollection(p.builder)
  if (token.kind === BLOCK_MAPPING_START) takeToken(p.scanner)
  else if (frame) frame.loose = true
}

/**
 * Recovers from an unexpected token in a block mapping. Over-indented keys join the last entry's mapping, or otherwise
 * this mapping. Stray items join the last entry's sequence.
 */
export function recoverMapping(p: Parser, token: Token): void {
  if (token.kind === BLOCK_MAPPING_START) {
    takeToken(p.scanner)
    if (reopenLastChild(p.builder, 'mapping')) p.states.push(BLOCK_MAPPING_KEY)
    else joinDeeperBlock(p.builder)
  } else if (
    (token.kind === BLOCK_ENTRY || token.kind === BLOCK_SEQUENCE_START) &&
    reopenLastChild(p.builder, 'sequence')
  ) {
    p.states.push(BLOCK_MAPPING_KEY)
    p.state = token.kind === BLOCK_ENTRY ? INDENTLESS_SEQUENCE_ENTRY : BLOCK_SEQUENCE_ENTRY
    if (token.kind === BLOCK_SEQUENCE_START) takeToken(p.scanner)
  } else leaveOrSkip(p, token)
}

/**
 * Checks whether the token ends a recovered mapping whose keys are in the column of the dashes. Such a mapping has no
 * BLOCK_END of its own.
 */
export function endsLooseMapping(p: Parser, token: Token): boolean {
  if (!innermostCollection(p.builder)?.loose) return false
  return token.kind === BLOCK_END || token.kind === BLOCK_ENTRY || endsDocument(token.kind)
}

/**
 * Recovers from a missing "," in a flow collection. Skips to the next node or closing bracket, or past the next comma,
 * and returns the token there.
 */
export function recoverFlow(p: Parser, token: Token): Token {
  let next = token
  while (!startsNode(next.kind) && !closesFlow(next.kind) && !endsDocument(next.kind)) {
    takeToken(p.scanner)
    const comma = next.kind === FLOW_ENTRY
    next = peekToken(p.scanner)
    if (comma) break
  }
  return next
}

/**
 * With error recovery, reports a mismatched bracket or the end of the document, and returns true so that the flow
 * collection is closed.
 */
export function endsFlow(p: Parser, token: Token): boolean {
  if (!p.scanner.tolerant || !(closesFlow(token.kind) || endsDocument(token.kind))) return false
  reportErrorAtToken(p.scanner, 'missingContent', token)
  return true
}
