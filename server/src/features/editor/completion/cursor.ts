import { objectsOfDocument } from '../../../analyzers/objects.ts'
import type { Position, Range } from '../../../api/text.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { innermostObjectAt } from '../../../workspace/object-at.ts'
import { type SupportedObject, supportedObjects } from '../../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import { deref } from '../../../yaml/fields.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import { parseEditedDocument } from '../../../yaml/parse/parse-document.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { offsetAt } from '../../../yaml/position.ts'
import { type Spot, spotAt } from '../../../yaml/spot.ts'
import type { Span } from '../../../yaml/tree.ts'
import { MARK } from './completion.ts'
import { findAnalyzersForHeader, findMissingHeaderKeys, hasSupportedGroup } from './header.ts'
import { findIndentCandidates, type IndentCandidate } from './indent-candidates.ts'
import { detectAuthorStyle } from './style.ts'

/** One interpretation of the cursor position, in a copy of the document that was parsed with `MARK` at the cursor. */
export interface Cursor extends SupportedObject {
  spot: Spot
  /** The mark's offset in the object's document. */
  offset: number
  /** Text to insert before the word: the missing space after "key:", or indentation and a dash. */
  lead: string
  /** The number of characters before the word that a suggestion removes. */
  outdent: number
  /** The typed dash if it is among the removed characters, and otherwise "". */
  dash: string
  /** Converts a span of the object's document, on the cursor's line and with the mark in it, to a range of the file. */
  toRange(span: Span): Range
}

/**
 * Returns the positions in the YAML tree where the typed word may belong, most likely first. Returns [] in comments,
 * template actions and unsupported documents.
 */
export function findCursors(uri: string, place: StreamDocument, position: Position): Cursor[] {
  const { document } = place
  const cursorOffset = offsetAt(place, position)
  if (isBeforeComment(document.text, cursorOffset)) return []
  const lineStart = document.text.lastIndexOf('\n', cursorOffset - 1) + 1
  const textBeforeCursor = document.text.slice(lineStart, cursorOffset)
  const unmovedCursor = findCursorWithInsertion(uri, place, position, {
    lead: { text: isMissingSpace(textBeforeCursor) ? ' ' : '', outdent: 0 },
    before: cursorOffset,
  })
  const [indent, dash = ''] = /^ *(- +)?(?=[^\s-]*$)/.exec(textBeforeCursor) ?? []
  // Do not reindent a key that already has its colon. A completion for another column would replace it with a different
  // key.
  const mustKeepIndent =
    indent === undefined || textBeforeCursor.endsWith(':') || (unmovedCursor !== undefined && isEnclosed(unmovedCursor))
  if (mustKeepIndent) return unmovedCursor ? [unmovedCursor] : []
  const wordStart = lineStart + indent.length
  const { listOffset } = detectAuthorStyle(document, [], cursorOffset)
  const isNewWord = wordStart < cursorOffset && /^[^\S\r\n]*(?:[\r\n]|$)/.test(document.text.slice(cursorOffset))
  return findIndentCandidates(document, wordStart, { dash, isNew: isNewWord }, listOffset).flatMap(lead => {
    const isSameIndent = lead.text === '' && lead.outdent === 0
    return (
      (isSameIndent ? unmovedCursor : findCursorWithInsertion(uri, place, position, { lead, before: wordStart })) ?? []
    )
  })
}

/** Checks whether the cursor is directly before a comment, where inserted text would merge with the "#". */
const isBeforeComment = (text: string, at: number): boolean => text[at] === '#' && !/\S/.test(text[at - 1] ?? '')

/**
 * Checks whether the cursor is in a flow collection or a non-plain string, where indentation does not determine
 * nesting.
 */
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
 * Locates the cursor in the YAML tree for one way to indent the line. Inserts a prefix such as "- ", and a placeholder
 * character (`MARK`) so that the tree has a node at the cursor, and reparses. Returns undefined if completion is not
 * possible there.
 */
function findCursorWithInsertion(
  uri: string,
  place: StreamDocument,
  position: Position,
  { lead: { text: lead, outdent, dash = '' }, before: insertionOffset }: Insertion,
): Cursor | undefined {
  const { text } = place.document
  const cursorOffset = offsetAt(place, position)
  const addedLength = lead.length - outdent
  // Without a line break, a word at the end of the text would belong to the mapping above it, whatever its column.
  const isLastLine = !text.includes('\n', cursorOffset)
  const end = isLastLine ? text.length : cursorOffset
  const newText = `${lead}${text.slice(insertionOffset, cursorOffset)}${MARK}${text.slice(cursorOffset, end)}${isLastLine ? '\n' : ''}`
  const document = parseEditedDocument(place.document, { start: insertionOffset - outdent, end, newText })
  const enclosingPolicy = innermostObjectAt(
    objectsAround(uri, { ...place, document }),
    { ...place, document },
    cursorOffset + addedLength,
  )
  const spot = enclosingPolicy && spotAt(enclosingPolicy.object.document.root, enclosingPolicy.offset)
  if (!enclosingPolicy || !spot || spot.part === 'dash' || !isWritable(enclosingPolicy.object, spot)) return undefined
  const insertions: Inserted[] = [
    { character: position.character - (cursorOffset - insertionOffset) - outdent, length: addedLength },
    { character: position.character, length: MARK.length },
  ]
  return {
    ...enclosingPolicy,
    spot,
    lead,
    outdent,
    dash,
    toRange: span => withoutInserted(enclosingPolicy.object.toRange(span), insertions),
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

/** Checks for a line such as "level:" or "-", which YAML only parses as a key or item if a space follows. */
const isMissingSpace = (line: string): boolean => /^[ -]*(?:\w+:|-)$/.test(line)

/**
 * Checks whether completion is possible at a spot. It is not possible in a policy embedded in a quoted string (which
 * would need double escaping), in a templated value, or in a word that the parser merged with the value above it or the
 * list after it.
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

/**
 * Maps a range in the reparsed text back to the original text, by undoing the insertions on its line (the lead and
 * `MARK`).
 */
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
