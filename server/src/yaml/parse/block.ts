import { peekToken } from '../scan/peek.ts'
import { takeToken } from '../scan/queue.ts'
import { reportErrorAtToken } from '../scan/scanner.ts'
import { BLOCK_END, BLOCK_ENTRY, KEY, VALUE } from '../scan/token.ts'
import { addNull, closeCollection, startChild } from './compose.ts'
import { leaveJoinedBlock } from './compose-recovery.ts'
import { parseNode } from './node.ts'
import {
  BLOCK_MAPPING_KEY,
  BLOCK_MAPPING_VALUE,
  BLOCK_SEQUENCE_ENTRY,
  INDENTLESS_SEQUENCE_ENTRY,
  leaveParserState,
  type Parser,
} from './parser.ts'
import { endsLooseMapping, recoverMapping, recoverSequence } from './recover.ts'

/** block_sequence ::= BLOCK-SEQUENCE-START (BLOCK-ENTRY block_node?)* BLOCK-END */
export function parseBlockSequenceEntry(p: Parser): void {
  const token = peekToken(p.scanner)
  if (token.kind === BLOCK_ENTRY) {
    takeToken(p.scanner)
    startChild(p.builder, token.start)
    const { kind } = peekToken(p.scanner)
    if (kind === BLOCK_ENTRY || kind === BLOCK_END) {
      addNull(p.builder, token.end, undefined)
      return
    }
    p.states.push(BLOCK_SEQUENCE_ENTRY)
    parseNode(p, 'block')
    return
  }
  if (token.kind !== BLOCK_END) {
    reportErrorAtToken(p.scanner, 'missingDash', token)
    recoverSequence(p, token)
    return
  }
  takeToken(p.scanner)
  closeCollection(p.builder, -1)
  leaveParserState(p)
}

/** indentless_sequence ::= (BLOCK-ENTRY block_node?)+, in the column of the mapping that contains it. */
export function parseIndentlessSequenceEntry(p: Parser): void {
  const token = peekToken(p.scanner)
  if (token.kind !== BLOCK_ENTRY) {
    closeCollection(p.builder, -1)
    leaveParserState(p)
    return
  }
  takeToken(p.scanner)
  startChild(p.builder, token.start)
  const { kind } = peekToken(p.scanner)
  if (kind === BLOCK_ENTRY || kind === KEY || kind === VALUE || kind === BLOCK_END) {
    addNull(p.builder, token.end, undefined)
    return
  }
  p.states.push(INDENTLESS_SEQUENCE_ENTRY)
  parseNode(p, 'block')
}

/**
 * Parses a key or value of a block mapping and continues in state `next`. If the node is omitted, adds a null at offset
 * `at`.
 */
function parseBlockMappingNode(p: Parser, next: number, at: number): void {
  const { kind } = peekToken(p.scanner)
  if (kind === KEY || kind === VALUE || kind === BLOCK_END) {
    p.state = next
    addNull(p.builder, at, undefined)
    return
  }
  p.states.push(next)
  parseNode(p, 'indentless')
}

/** block_mapping ::= BLOCK-MAPPING-START ((KEY node?)? (VALUE node?)?)* BLOCK-END */
export function parseBlockMappingKey(p: Parser): void {
  const token = peekToken(p.scanner)
  if (token.kind === KEY) {
    takeToken(p.scanner)
    startChild(p.builder, token.start)
    parseBlockMappingNode(p, BLOCK_MAPPING_VALUE, token.end)
    return
  }
  if (endsLooseMapping(p, token)) {
    closeCollection(p.builder, -1)
    leaveParserState(p)
    return
  }
  if (token.kind !== BLOCK_END) {
    reportErrorAtToken(p.scanner, 'missingKey', token)
    recoverMapping(p, token)
    return
  }
  takeToken(p.scanner)
  if (leaveJoinedBlock(p.builder)) return
  closeCollection(p.builder, -1)
  leaveParserState(p)
}

export function parseBlockMappingValue(p: Parser): void {
  const token = peekToken(p.scanner)
  if (token.kind === VALUE) {
    takeToken(p.scanner)
    parseBlockMappingNode(p, BLOCK_MAPPING_KEY, token.end)
    return
  }
  p.state = BLOCK_MAPPING_KEY
  addNull(p.builder, -1, undefined)
}
