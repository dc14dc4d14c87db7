import { findChangeTarget } from '../change-target.ts'
import type { YamlDocument } from '../document.ts'
import type { Path } from '../path.ts'
import type { SpanEdit } from '../span-edit.ts'
import type { SequenceNode } from '../tree.ts'
import { canMoveSubtrees } from './anchors.ts'
import { placeInBlock, removeFromBlock } from './block.ts'
import { hasBrackets } from './flow.ts'
import { contentEnd, findChildLines } from './unit.ts'

/** Moves an item with its comments before its sibling number `before`, or to the end if there is no such sibling. */
export function moveItem(document: YamlDocument, path: Path, before: number): SpanEdit[] | undefined {
  const { root } = document
  const changeTarget = findChangeTarget(root, path)
  if (!root || changeTarget?.parent.type !== 'sequence') return undefined
  const { parent, index, value } = changeTarget
  const destinationIndex = Math.min(before, parent.items.length)
  if (destinationIndex === index || destinationIndex === index + 1) return []
  const skippedItems = parent.items
    .slice(Math.min(destinationIndex, index + 1), Math.max(destinationIndex, index))
    .map(item => item.value)
  const destinationOffset =
    destinationIndex < index
      ? (parent.items[destinationIndex]?.start ?? parent.start)
      : (parent.items[destinationIndex - 1]?.end ?? parent.end)
  if (!canMoveSubtrees(root, [value], destinationOffset) || skippedItems.length === 0) return undefined
  return parent.flow
    ? moveInFlow(document, parent, index, destinationIndex)
    : moveInBlock(document, parent, index, destinationIndex)
}

function moveInBlock(document: YamlDocument, parent: SequenceNode, index: number, to: number): SpanEdit[] | undefined {
  const unit = findChildLines(document, parent, index)
  const lines = document.text.slice(unit.start, unit.end)
  const body = unit.inline ? ' '.repeat(unit.column) + lines : lines
  const placed = placeInBlock(document, parent, to, body)
  const removed = removeFromBlock(document, parent, index)
  return placed && removed && [...placed, ...removed]
}

/**
 * Moves item `index` of a flow sequence before item `to`, by exchanging the items' texts. Commas and comments stay in
 * place.
 */
function moveInFlow(document: YamlDocument, parent: SequenceNode, index: number, to: number): SpanEdit[] | undefined {
  if (!hasBrackets(document.text, parent)) return undefined
  const spans = parent.items.map(item => ({ start: item.start, end: contentEnd(document, item) }))
  const order = spans.map((_, i) => i).filter(i => i !== index)
  order.splice(to > index ? to - 1 : to, 0, index)
  return order.flatMap((oldIndex, newIndex) => {
    const span = spans[newIndex]
    const source = spans[oldIndex]
    return span && source && oldIndex !== newIndex
      ? [{ span, newText: document.text.slice(source.start, source.end) }]
      : []
  })
}
