import { peekToken } from '../scan/peek.ts'
import { takeToken } from '../scan/queue.ts'
import { reportErrorAtToken } from '../scan/scanner.ts'
import {
  ALIAS,
  BLOCK_ENTRY,
  BLOCK_MAPPING_START,
  BLOCK_SEQUENCE_START,
  FLOW_MAPPING_START,
  FLOW_SEQUENCE_START,
  SCALAR,
} from '../scan/token.ts'
import { addAlias, addNull, addScalar, openMapping, openSequence } from './compose.ts'
import {
  BLOCK_MAPPING_KEY,
  BLOCK_SEQUENCE_ENTRY,
  FLOW_MAPPING_FIRST_KEY,
  FLOW_SEQUENCE_FIRST_ENTRY,
  INDENTLESS_SEQUENCE_ENTRY,
  leaveParserState,
  type Parser,
} from './parser.ts'
import { type Properties, parseProperties } from './properties.ts'

/**
 * The context of a node. 'indentless' is inside a block mapping, where a sequence's dashes need no extra indentation.
 */
type NodeContext = 'flow' | 'block' | 'indentless'

/** parserc.go, yaml_parser_parse_node: a whole alias or scalar, or the start of a collection. */
export function parseNode(p: Parser, context: NodeContext): void {
  const { scanner, builder } = p
  let token = peekToken(scanner)
  if (token.kind === ALIAS) {
    takeToken(scanner)
    addAlias(builder, token)
    leaveParserState(p)
    return
  }
  const properties = parseProperties(p)
  if (properties) token = peekToken(scanner)
  const start = token.start
  if (token.kind === SCALAR) {
    takeToken(scanner)
    addScalar(builder, token, properties)
    leaveParserState(p)
    return
  }
  if (token.kind === BLOCK_ENTRY && context === 'indentless') {
    openSequence(builder, false, start, properties)
    p.state = INDENTLESS_SEQUENCE_ENTRY
  } else if (token.kind === FLOW_SEQUENCE_START) {
    takeToken(scanner)
    openSequence(builder, true, start, properties)
    p.state = FLOW_SEQUENCE_FIRST_ENTRY
  } else if (token.kind === FLOW_MAPPING_START) {
    takeToken(scanner)
    openMapping(builder, true, start, properties)
    p.state = FLOW_MAPPING_FIRST_KEY
  } else if (token.kind === BLOCK_SEQUENCE_START && context !== 'flow') {
    takeToken(scanner)
    openSequence(builder, false, start, properties)
    p.state = BLOCK_SEQUENCE_ENTRY
  } else if (token.kind === BLOCK_MAPPING_START && context !== 'flow') {
    takeToken(scanner)
    openMapping(builder, false, start, properties)
    p.state = BLOCK_MAPPING_KEY
  } else parseEmptyNode(p, properties)
}

/** Adds a null for a node without content. That is an error unless the node has an anchor or a tag. */
function parseEmptyNode(p: Parser, properties: Properties | undefined): void {
  const token = peekToken(p.scanner)
  if (properties === undefined) reportErrorAtToken(p.scanner, 'missingContent', token)
  addNull(p.builder, properties?.end ?? token.start, properties)
  leaveParserState(p)
}
