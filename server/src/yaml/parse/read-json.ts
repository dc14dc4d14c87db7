import { type JsonCursor, reportJsonError, reportUnexpectedCharacter, skipJsonSpace } from '../json/cursor.ts'
import { missingScalar, scanJsonKey, scanJsonScalar } from '../json/scalar.ts'
import { type Builder, createTreeBuilder, innermostCollection } from './builder.ts'
import { attachNode, closeAllCollections, closeCollection, openMapping, openSequence, startChild } from './compose.ts'
import type { Reading } from './read-text.ts'

/** As in encoding/json. */
const MAX_DEPTH = 10_000

const VALUE_EXPECTED = 'looking for beginning of value'
const KEY_EXPECTED = 'looking for beginning of object key string'

/** What is allowed at the current position. */
export type ExpectedJson = 'value' | 'first value' | 'key' | 'first key' | 'colon' | 'comma' | 'nothing'

interface JsonReader extends JsonCursor {
  builder: Builder
  expected: ExpectedJson
}

const isInObject = (r: JsonReader): boolean => innermostCollection(r.builder)?.node.type === 'mapping'

/** After a value: a comma or a bracket, or nothing at the top level. */
function afterValue(r: JsonReader): void {
  r.expected = r.builder.frames.length === 0 ? 'nothing' : 'comma'
}

/** Either closing bracket closes the innermost collection. */
function close(r: JsonReader, bracket: string): void {
  if (r.expected === 'colon' || (r.expected === 'value' && isInObject(r))) attachNode(r.builder, missingScalar(r.pos))
  if (bracket !== (isInObject(r) ? '}' : ']'))
    reportUnexpectedCharacter(r, isInObject(r) ? 'after object key:value pair' : 'after array element')
  r.pos++
  closeCollection(r.builder, r.pos)
  afterValue(r)
}

function readValue(r: JsonReader): void {
  const bracket = r.text[r.pos]
  if (bracket !== '{' && bracket !== '[') {
    attachNode(r.builder, scanJsonScalar(r))
    afterValue(r)
    return
  }
  const open = bracket === '{' ? openMapping : openSequence
  open(r.builder, true, r.pos, undefined)
  r.pos++
  r.expected = bracket === '{' ? 'first key' : 'first value'
}

const isClosing = (character: string | undefined): boolean => character === '}' || character === ']'

/**
 * Consumes a comma, colon or closing bracket where a key or value is expected, and reports it unless it closes an empty
 * collection. Returns false for other characters.
 */
function readStray(r: JsonReader, errorContext: string): boolean {
  const character = r.text[r.pos]
  if (isClosing(character) && r.builder.frames.length > 0) {
    if (r.expected !== 'first key' && r.expected !== 'first value') reportUnexpectedCharacter(r, errorContext)
    close(r, character as string)
    return true
  }
  if (character !== ',' && character !== ':' && !isClosing(character)) return false
  reportUnexpectedCharacter(r, errorContext)
  if (character === ',' && r.expected === 'value' && isInObject(r)) {
    attachNode(r.builder, missingScalar(r.pos))
    r.expected = 'key'
  }
  r.pos++
  return true
}

function readKeyOrValue(r: JsonReader): void {
  const key = r.expected === 'key' || r.expected === 'first key'
  if (readStray(r, key ? KEY_EXPECTED : VALUE_EXPECTED)) return
  if (!key) readValue(r)
  else {
    startChild(r.builder, r.pos)
    attachNode(r.builder, scanJsonKey(r))
    r.expected = 'colon'
  }
}

function readColon(r: JsonReader): void {
  if (r.text[r.pos] === ':') r.pos++
  else if (isClosing(r.text[r.pos]) || r.text[r.pos] === ',') {
    reportUnexpectedCharacter(r, 'after object key')
    attachNode(r.builder, missingScalar(r.pos))
    r.expected = 'comma'
    return
  } else reportUnexpectedCharacter(r, 'after object key')
  r.expected = 'value'
}

function readComma(r: JsonReader): void {
  const character = r.text[r.pos]
  if (isClosing(character)) {
    close(r, character as string)
    return
  }
  if (character === ',') r.pos++
  else reportUnexpectedCharacter(r, isInObject(r) ? 'after object key:value pair' : 'after array element')
  r.expected = isInObject(r) ? 'key' : 'value'
}

const PLACES: Readonly<Record<ExpectedJson, string>> = {
  value: VALUE_EXPECTED,
  'first value': VALUE_EXPECTED,
  key: KEY_EXPECTED,
  'first key': KEY_EXPECTED,
  colon: 'after object key',
  comma: 'after object key:value pair',
  nothing: 'after top-level value',
}

/** Reads the next part; returns false at the end. */
function step(r: JsonReader): boolean {
  skipJsonSpace(r, PLACES[r.expected])
  if (r.pos >= r.text.length) {
    if (r.expected !== 'nothing') reportUnexpectedCharacter(r, '')
    return false
  }
  if (r.expected === 'nothing') {
    reportUnexpectedCharacter(r, PLACES.nothing)
    return false
  }
  if (r.builder.frames.length > MAX_DEPTH) {
    reportJsonError(r, 'exceeded max depth', r.pos, r.pos + 1)
    return false
  }
  if (r.expected === 'colon') readColon(r)
  else if (r.expected === 'comma') readComma(r)
  else readKeyOrValue(r)
  return true
}

/**
 * Parses a text like encoding/json: without comments, trailing commas, or text after the value. If Go rejects the text,
 * the tree contains the part that could be read.
 */
export function readJsonText(text: string): Reading {
  const r: JsonReader = {
    text,
    pos: 0,
    problems: [],
    comments: [],
    builder: createTreeBuilder(false),
    expected: 'value',
  }
  while (step(r));
  closeAllCollections(r.builder)
  const { problems, comments, builder } = r
  return { root: builder.root, comments, problems, broken: problems.length > 0 }
}
