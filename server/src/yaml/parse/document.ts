import { peekToken } from '../scan/peek.ts'
import { takeToken } from '../scan/queue.ts'
import { reportErrorAtToken, type Scanner } from '../scan/scanner.ts'
import { DOCUMENT_END, DOCUMENT_START, STREAM_END, TAG_DIRECTIVE, VERSION_DIRECTIVE } from '../scan/token.ts'
import {
  parseBlockMappingKey,
  parseBlockMappingValue,
  parseBlockSequenceEntry,
  parseIndentlessSequenceEntry,
} from './block.ts'
import type { Builder } from './builder.ts'
import {
  parseFlowMappingKey,
  parseFlowMappingValue,
  parseFlowSequenceEntry,
  parseFlowSequencePairEnd,
  parseFlowSequencePairKey,
  parseFlowSequencePairValue,
} from './flow.ts'
import { parseNode } from './node.ts'
import type { Parser } from './parser.ts'
import * as state from './parser.ts'

type StateHandler = (p: state.Parser) => void

/** The function that reads the next part in each state. */
const STEPS: StateHandler[] = []
STEPS[state.BLOCK_SEQUENCE_ENTRY] = parseBlockSequenceEntry
STEPS[state.INDENTLESS_SEQUENCE_ENTRY] = parseIndentlessSequenceEntry
STEPS[state.BLOCK_MAPPING_KEY] = parseBlockMappingKey
STEPS[state.BLOCK_MAPPING_VALUE] = parseBlockMappingValue
STEPS[state.FLOW_SEQUENCE_FIRST_ENTRY] = p => parseFlowSequenceEntry(p, true)
STEPS[state.FLOW_SEQUENCE_ENTRY] = p => parseFlowSequenceEntry(p, false)
STEPS[state.FLOW_SEQUENCE_PAIR_KEY] = parseFlowSequencePairKey
STEPS[state.FLOW_SEQUENCE_PAIR_VALUE] = parseFlowSequencePairValue
STEPS[state.FLOW_SEQUENCE_PAIR_END] = parseFlowSequencePairEnd
STEPS[state.FLOW_MAPPING_FIRST_KEY] = p => parseFlowMappingKey(p, true)
STEPS[state.FLOW_MAPPING_KEY_STATE] = p => parseFlowMappingKey(p, false)
STEPS[state.FLOW_MAPPING_VALUE] = p => parseFlowMappingValue(p, false)
STEPS[state.FLOW_MAPPING_EMPTY_VALUE] = p => parseFlowMappingValue(p, true)

const isDirective = (kind: number): boolean => kind === VERSION_DIRECTIVE || kind === TAG_DIRECTIVE

/** Reads "---" with its directives. Returns whether a node follows. */
function parseDocumentStart(p: state.Parser): boolean {
  const first = peekToken(p.scanner)
  if (first.kind === STREAM_END) return false
  parseDirectives(p)
  if (!isDirective(first.kind) && first.kind !== DOCUMENT_START) return true
  const marker = peekToken(p.scanner)
  if (marker.kind === DOCUMENT_START) takeToken(p.scanner)
  else reportErrorAtToken(p.scanner, 'missingDocumentStart', marker)
  const { kind } = peekToken(p.scanner)
  return !isDirective(kind) && kind !== DOCUMENT_START && kind !== DOCUMENT_END && kind !== STREAM_END
}

/**
 * Reads one document into the builder, like sigs.k8s.io/yaml. Ignores the text after the document, except for the one
 * token that ends it.
 */
export function parseDocumentNode(scanner: Scanner, builder: Builder): void {
  const p: state.Parser = { scanner, builder, state: state.DOCUMENT_END_STATE, states: [], tags: new Map() }
  if (parseDocumentStart(p)) {
    p.states.push(state.DOCUMENT_END_STATE)
    parseNode(p, 'block')
    while (p.state !== state.DOCUMENT_END_STATE) (STEPS[p.state] as StateHandler)(p)
  }
  peekToken(scanner)
}

const DEFAULT_TAGS: readonly (readonly [string, string])[] = [
  ['!', '!'],
  ['!!', 'tag:yaml.org,2002:'],
]

/** Reads the directives before "---" (parserc.go, yaml_parser_process_directives). */
function parseDirectives(p: Parser): void {
  let hasVersionDirective = false
  for (;;) {
    const token = peekToken(p.scanner)
    if (token.kind === VERSION_DIRECTIVE) {
      if (hasVersionDirective) reportErrorAtToken(p.scanner, 'repeatedVersion', token)
      if (token.text !== '1.1') reportErrorAtToken(p.scanner, 'otherVersion', token)
      hasVersionDirective = true
    } else if (token.kind === TAG_DIRECTIVE) {
      if (p.tags.has(token.text)) reportErrorAtToken(p.scanner, 'repeatedTag', token)
      p.tags.set(token.text, token.suffix)
    } else break
    takeToken(p.scanner)
  }
  for (const [handle, prefix] of DEFAULT_TAGS) if (!p.tags.has(handle)) p.tags.set(handle, prefix)
}
