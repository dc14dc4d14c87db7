import type { Change, Json } from '../change.ts'
import { type ChangeTarget, collectionAt, findChangeTarget, isEntry } from '../change-target.ts'
import type { YamlDocument } from '../document.ts'
import type { Path } from '../path.ts'
import { type Collection, childrenOf, isCollection } from '../tree.ts'
import { nodeToValue } from '../value.ts'
import { canMoveSubtrees, walkNodes } from './anchors.ts'
import { placeInBlock } from './block.ts'
import { columnOfOffset, detectLineEnding, indentOfLine } from './lines.ts'
import type { EditStep } from './step.ts'
import { contentEnd, findChildLines } from './unit.ts'

/**
 * Copies an entry with its comments to the end of the mapping at `to`. Removing the original is a later step. An empty
 * entry with the same name is replaced.
 */
export function moveEntry(document: YamlDocument, path: Path, to: Path): EditStep | undefined {
  const { root } = document
  const changeTarget = findChangeTarget(root, path)
  const destination = collectionAt(root, to)?.node
  const key = path.at(-1)
  if (
    !root ||
    !changeTarget ||
    !isEntry(changeTarget.child) ||
    destination?.type !== 'mapping' ||
    typeof key !== 'string'
  )
    return undefined
  const { parent, child } = changeTarget
  if (destination === parent) return { edits: [], next: [] }
  const movedNodes = [changeTarget.child.key, child.value]
  if ([...walkNodes(child.value)].includes(destination) || !canMoveSubtrees(root, movedNodes, destination.end))
    return undefined
  const collidingEntry = findChangeTarget(root, [...to, key])
  if (collidingEntry) {
    const isEmpty = isCollection(collidingEntry.value)
      ? childrenOf(collidingEntry.value).length === 0
      : nodeToValue(collidingEntry.value) === null
    const removeAndRetry: Change[] = [
      { op: 'remove', path: [...to, key] },
      { op: 'moveEntry', path, to },
    ]
    return isEmpty ? { edits: [], next: removeAndRetry } : undefined
  }
  return parent.flow || destination.flow
    ? rewrite(document, changeTarget, path, to, key)
    : copy(document, changeTarget, path, destination)
}

/** Moves an entry between block mappings by copying its reindented source lines. */
function copy(
  document: YamlDocument,
  { parent, index }: ChangeTarget,
  path: Path,
  destination: Collection,
): EditStep | undefined {
  const { text } = document
  const entryLines = findChildLines(document, parent, index)
  const first = childrenOf(destination)[0]
  if (!first) return undefined
  const column = columnOfOffset(text, first.start)
  const entryText =
    (entryLines.inline ? ' '.repeat(entryLines.column) : '') + text.slice(entryLines.start, entryLines.end)
  const lines = entryText.split(/\r\n|\n|\r/).map(line => shifted(line, entryLines.column, column))
  const edits = placeInBlock(document, destination, childrenOf(destination).length, lines.join(detectLineEnding(text)))
  return edits && { edits, next: [{ op: 'remove', path }] }
}

function shifted(line: string, from: number, to: number): string {
  if (line.trim() === '') return line.slice(from)
  return ' '.repeat(to) + line.slice(Math.min(from, indentOfLine(line, 0)))
}

/**
 * Moves an entry from or to a flow mapping by serializing its value again. Returns undefined if a comment, anchor, tag
 * or alias would be lost.
 */
function rewrite(
  document: YamlDocument,
  { parent, index, child }: ChangeTarget,
  path: Path,
  to: Path,
  key: string,
): EditStep | undefined {
  const entryLines = findChildLines(document, parent, index)
  const span = parent.flow && entryLines.inline ? { start: child.start, end: contentEnd(document, child) } : entryLines
  if (document.comments.some(comment => comment.start >= span.start && comment.start < span.end)) return undefined
  if ([...walkNodes(child.value)].some(node => node.anchor || node.tag || node.type === 'alias')) return undefined
  const value = nodeToValue(child.value) as Json
  return {
    edits: [],
    next: [
      { op: 'insert', path: to, key, value },
      { op: 'remove', path },
    ],
  }
}
