import { objectsOfDocument } from '../../../analyzers/objects.ts'
import type { Position, Range } from '../../../api/text.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type SupportedObject, supportedObjects } from '../../../workspace/supported-objects.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import { deref } from '../../../yaml/fields.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import { parseEditedDocument } from '../../../yaml/parse-document.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { offsetAt } from '../../../yaml/position.ts'
import { type Spot, spotAt } from '../../../yaml/spot.ts'
import type { Span } from '../../../yaml/tree.ts'
import { innermostObjectAt } from '../object-at.ts'
import { MARK } from './completion.ts'
import { findAnalyzersForHeader, findMissingHeaderKeys, hasSupportedGroup } from './header.ts'
import { findIndentCandidates, type IndentCandidate } from './indent-candidates.ts'
import { detectAuthorStyle } from './style.ts'

/** The word being typed, in a reading of the document with the mark at the cursor. */
export interface Cursor extends SupportedObject {
  spot: Spot
  /** The mark's offset in the object's document. */
  offset: number
  /** Text to insert before the word: the missing space after "key:", or indentation and a dash. */
  lead: string
  /** The number of characters before the word that a suggestion removes. */
  outdent: number
  /** The typed dash, if it is one of them. */
  dash: string
  /** Converts a span of the object's document, on the cursor's line and with the mark in it, to a range of the file. */
  toRange(span: Span): Range
}

/**
 * The places where the typed word may belong, the most likely first. There are none where no key or value can be
 * written: in comments, template parts and unsupported documents.
 */
export function findCursors(uri: string, place: StreamDocument, position: Position): Cursor[] {
  const { document } = place
  const at = offsetAt(place, position)
  if (isBeforeComment(document.text, at)) return []
  const lineStart = document.text.lastIndexOf('\n', at - 1) + 1
  const before = document.text.slice(lineStart, at)
  const asWritten = findCursorWithInsertion(uri, place, position, {
    lead: { text: lacksBlank(before) ? ' ' : '', outdent: 0 },
    before: at,
  })
  const [indent, dash = ''] = /^ *(- +)?(?=[^\s-]*$)/.exec(before) ?? []
  // A word with its colon is a key. In another column it would be replaced, and its value would go to another key.
  const isInPlace = indent === undefined || before.endsWith(':') || (asWritten !== undefined && isEnclosed(asWritten))
  if (isInPlace) return asWritten ? [asWritten] : []
  const wordStart = lineStart + indent.length
  const { listOffset } = detectAuthorStyle(document, [], at)
  const isNew = wordStart < at && /^[^\S\r\n]*(?:[\r\n]|$)/.test(document.text.slice(at))
  return findIndentCandidates(document, wordStart, { dash, isNew }, listOffset).flatMap(lead => {
    const isHere = lead.text === '' && lead.outdent === 0
    return (isHere ? asWritten : findCursorWithInsertion(uri, place, position, { lead, before: wordStart })) ?? []
  })
}

/** Text inserted here would become one word with the comment. */
const isBeforeComment = (text: string, at: number): boolean => text[at] === '#' && !/\S/.test(text[at - 1] ?? '')

/** Indentation has no meaning in brackets, braces and strings. */
function isEnclosed({ object, spot }: Cursor): boolean {
  const [node, parent] = [spot.path, spot.path.slice(0, -1)].map(path => deref(nodeAt(object.document.root, path)))
  const isString = spot.part === 'value' && node?.type === 'scalar' && node.style !== 'plain'
  return isString || ((parent?.type === 'mapping' || parent?.type === 'sequence') && parent.flow)
}

interface Insertion {
  lead: IndentCandidate
  /** Offset in the document. */
  before: number
}

/**
 * Finds out where the cursor is in the YAML tree under one reading of half-typed text. It inserts a mark, and the text
 * that the reading assumes, such as a dash, and parses the document again. Returns undefined if nothing can be written
 * there.
 */
function findCursorWithInsertion(
  uri: string,
  place: StreamDocument,
  position: Position,
  { lead: { text: lead, outdent, dash = '' }, before }: Insertion,
): Cursor | undefined {
  const { text } = place.document
  const at = offsetAt(place, position)
  const added = lead.length - outdent
  // Without a line break, a word at the end of the text would belong to the mapping above it, whatever its column.
  const isLastLine = !text.includes('\n', at)
  const end = isLastLine ? text.length : at
  const newText = `${lead}${text.slice(before, at)}${MARK}${text.slice(at, end)}${isLastLine ? '\n' : ''}`
  const document = parseEditedDocument(place.document, { start: before - outdent, end, newText })
  const enclosing = innermostObjectAt(objectsAround(uri, { ...place, document }), { ...place, document }, at + added)
  const spot = enclosing && spotAt(enclosing.object.document.root, enclosing.offset)
  if (!enclosing || !spot || spot.part === 'dash' || !isWritable(enclosing.object, spot)) return undefined
  const inserted: Inserted[] = [
    { character: position.character - (at - before) - outdent, length: added },
    { character: position.character, length: MARK.length },
  ]
  return {
    ...enclosing,
    spot,
    lead,
    outdent,
    dash,
    toRange: span => withoutInserted(enclosing.object.toRange(span), inserted),
  }
}

/** The supported objects, including those whose header is still being typed. */
function objectsAround(uri: string, place: StreamDocument): SupportedObject[] {
  const supported = supportedObjects(uri, place)
  if (supported.length > 0) return supported
  return objectsOfDocument(uri, place).flatMap(object => {
    const isHeader = findMissingHeaderKeys(object.root) !== undefined || hasSupportedGroup(object)
    const [analyzer] = isHeader ? findAnalyzersForHeader(object) : []
    return analyzer ? [{ object, analyzer }] : []
  })
}

/** "level:" and "-" are only a key and a dash if a space follows. */
const lacksBlank = (line: string): boolean => /^[ -]*(?:\w+:|-)$/.test(line)

/**
 * No completion in a quoted embedded policy, where text needs a second level of quotes, in template output, or in a word
 * that has become one with the value above it or the list after it.
 */
function isWritable({ embedding, document, path }: KubernetesObject, { path: spotPath, part }: Spot): boolean {
  const style = embedding?.node.style
  const node = nodeAt(document.root, spotPath)
  const valueText = node?.type === 'scalar' ? node.text : ''
  const text = part === 'key' ? String(spotPath.at(-1)) : valueText
  const isOwn = path.every((step, i) => spotPath[i] === step)
  if (node?.type === 'scalar' && node.style === 'plain' && /[\n[{]/.test(document.text.slice(node.start, node.end)))
    return false
  return isOwn && (style === undefined || style === 'literal') && text.includes(MARK) && !hasPlaceholder(text)
}

interface Inserted {
  character: number
  /** Negative if text was removed. */
  length: number
}

/** The edit is for the text without lead and mark; `inserted` says what they add to its line. */
function withoutInserted({ start, end }: Range, inserted: readonly Inserted[]): Range {
  const move = ({ line, character }: Position): Position => ({
    line,
    character: inserted.reduce(
      (at, { character, length }) => (at > character || length < 0 ? Math.max(at - length, character) : at),
      character,
    ),
  })
  return { start: move(start), end: move(end) }
}
