import type { Change } from '../change.ts'
import type { YamlDocument } from '../document.ts'
import { keyName } from '../key.ts'
import type { Path } from '../path.ts'
import { isMergeKey } from '../resolve.ts'
import { childrenOf, isCollection, type MappingNode } from '../tree.ts'
import { nodeToValue } from '../value.ts'
import { canMoveSubtrees, walkNodes } from './anchors.ts'
import { placeInBlock } from './block.ts'
import { type ChangeTarget, collectionAt, findChangeTarget } from './change-target.ts'
import { columnOfOffset, detectLineEnding, indentOfLine, lineStart } from './lines.ts'
import { insertion, type SpanEdit } from './span-edit.ts'
import type { EditStep } from './step.ts'
import { findChildLines } from './unit.ts'

/**
 * Copies all entries of an item with their comments to the end of the mapping at `to`. Removing the item is a later
 * step. Empty entries with the same names are replaced.
 */
export function joinItem(document: YamlDocument, path: Path, to: Path): EditStep | undefined {
  const { root } = document
  const item = findChangeTarget(root, path)
  const into = collectionAt(root, to)?.node
  if (!root || item?.parent.type !== 'sequence' || item.value.type !== 'mapping' || into?.type !== 'mapping')
    return undefined
  const { value } = item
  const nodes = value.entries.flatMap(entry => [entry.key, entry.value])
  if (value.open || value.anchor || value.tag || value.entries.length === 0) return undefined
  if (value.entries.some(({ key }) => isMergeKey(key)) || [...walkNodes(value)].includes(into)) return undefined
  if (!canMoveSubtrees(root, nodes, into.end)) return undefined
  const taken = removeCollidingEntries(document, value, to)
  if (taken === undefined) return undefined
  if (taken.length > 0) return { edits: [], next: [...taken, { op: 'join', path, to }] }
  const isRewritten = value.flow || into.flow
  if (isRewritten && document.comments.some(({ start }) => start >= value.start && start < value.end)) return undefined
  const isAlone = !findChildLines(document, item.parent, item.index).inline
  return isAlone && !isRewritten ? joinBlock(document, item, into, path) : joinEach(document, item, value, path, to)
}

/** Returns changes that remove the colliding keys from the mapping at `to`; undefined if any has a non-empty value. */
function removeCollidingEntries({ root }: YamlDocument, { entries }: MappingNode, to: Path): Change[] | undefined {
  const taken = entries.flatMap(({ key }) => findChangeTarget(root, [...to, keyName(key)]) ?? [])
  const isEmpty = ({ value }: ChangeTarget) =>
    isCollection(value) ? childrenOf(value).length === 0 : nodeToValue(value) === null
  if (!taken.every(isEmpty)) return undefined
  const names = entries.map(({ key }) => keyName(key)).filter(name => findChangeTarget(root, [...to, name]))
  return names.map(name => ({ op: 'remove', path: [...to, name] }))
}

/**
 * Joins two block mappings by copying the item's lines, reindented and without the dash. Comments above the dash are
 * copied with them.
 */
function joinBlock(document: YamlDocument, item: ChangeTarget, into: MappingNode, path: Path): EditStep | undefined {
  const { text } = document
  const unit = findChildLines(document, item.parent, item.index)
  const first = into.entries[0]
  const firstItemEntry = item.value.type === 'mapping' ? item.value.entries[0] : undefined
  if (!first || !firstItemEntry) return undefined
  const [from, column] = [columnOfOffset(text, firstItemEntry.start), columnOfOffset(text, first.start)]
  const pad = ' '.repeat(column)
  const above = text.slice(unit.start, lineStart(text, unit.head)).replaceAll(/^[ \t]+/gm, pad)
  // There can only be comments between the dash and a first key on its own line.
  const behindDash = text.slice(unit.head + 1, firstItemEntry.start).split(/\r\n|\n|\r/)
  const comments = behindDash.map(line => line.trim()).filter(line => line !== '')
  const lines = text.slice(firstItemEntry.start, unit.end).split(/\r\n|\n|\r/)
  const shifted = lines.map((line, i) => (i === 0 ? pad + line : shift(line, from, pad)))
  const eol = detectLineEnding(text)
  const body = above + [...comments.map(comment => pad + comment), ...shifted].join(eol)
  const edits = placeInBlock(document, into, into.entries.length, body)
  return edits && { edits, next: [{ op: 'remove', path }] }
}

const shift = (line: string, from: number, pad: string): string =>
  line.trim() === '' ? line.slice(from) : pad + line.slice(Math.min(from, indentOfLine(line, 0)))

/** Joins by moving the entries one by one. This is the fallback for flow style and for items that share a line. */
function joinEach(
  document: YamlDocument,
  item: ChangeTarget,
  value: MappingNode,
  path: Path,
  to: Path,
): EditStep | undefined {
  const edits = commentsAbove(document, item, value, to)
  if (!edits) return undefined
  const moves = value.entries.map(({ key }): Change => ({ op: 'moveEntry', path: [...path, keyName(key)], to }))
  return { edits, next: [...moves, { op: 'remove', path }] }
}

/**
 * Returns an edit that copies the comments around `item` to above the node at `to`; undefined if the layout does not
 * allow that.
 */
function commentsAbove(
  document: YamlDocument,
  item: ChangeTarget,
  value: MappingNode,
  to: Path,
): SpanEdit[] | undefined {
  const { text, root, comments } = document
  const unit = findChildLines(document, item.parent, item.index)
  const isAround = (at: number) => (at >= unit.start && at < value.start) || (at >= value.end && at < unit.end)
  const around = item.parent.flow && unit.inline ? [] : comments.filter(({ start }) => isAround(start))
  if (around.length === 0) return []
  const changeTarget = findChangeTarget(root, to)
  const place = changeTarget && findChildLines(document, changeTarget.parent, changeTarget.index)
  if (!place || place.inline || changeTarget.parent.flow || item.parent.flow) return undefined
  const pad = ' '.repeat(place.column)
  return [insertion(place.start, around.map(comment => pad + comment.text + detectLineEnding(text)).join(''))]
}
