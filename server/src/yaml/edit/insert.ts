import type { Change, Json } from '../change.ts'
import { collectionAt, findChangeTarget, isEntry, lastKeyOf } from '../change-target.ts'
import type { YamlDocument } from '../document.ts'
import type { Path } from '../path.ts'
import type { SpanEdit } from '../span-edit.ts'
import type { Collection, Node } from '../tree.ts'
import { addToBlock } from './block.ts'
import { addToFlow } from './flow.ts'
import { renderBlockEntry, renderBlockItem, renderFlow, renderFlowEntry } from './render.ts'
import { replaceValue } from './set.ts'
import { detectStyleAround } from './style.ts'

/** Adds `key: value` to the mapping at `path`, or replaces a null. Does nothing if the key already has a value. */
export function insertEntry(document: YamlDocument, change: Extract<Change, { op: 'insert' }>): SpanEdit[] | undefined {
  const { path, key, value, before: beforeKey } = change
  const collection = collectionAt(document.root, path)
  if (collection?.node.type !== 'mapping') return undefined
  const { node, above: ancestors } = collection
  const existingEntry = findChangeTarget(document.root, [...path, key])
  if (existingEntry)
    return existingEntry.parent === node && isNull(existingEntry.value)
      ? replaceValue(document, [...path, key], value)
      : undefined
  const style = detectStyleAround(document, node, lastKeyOf(path), ancestors)
  const index = beforeKey === undefined ? node.entries.length : indexOf(document, node, path, beforeKey)
  return node.flow
    ? addToFlow(document, node, index, renderFlowEntry(key, value, style), style)
    : addToBlock(document, node, index, renderBlockEntry(key, value, style))
}

/** Kubernetes treats a null like a missing key. */
const isNull = (node: Node): boolean => node.type === 'scalar' && node.value === null

function indexOf(document: YamlDocument, node: Collection, path: Path, key: string): number {
  const changeTarget = findChangeTarget(document.root, [...path, key])
  return changeTarget && isEntry(changeTarget.child) && changeTarget.parent === node
    ? changeTarget.index
    : Number.POSITIVE_INFINITY
}

/** Adds an item to the sequence at `path`, before item `index` or at the end. */
export function appendValue(document: YamlDocument, path: Path, value: Json, index?: number): SpanEdit[] | undefined {
  const collection = collectionAt(document.root, path)
  if (collection?.node.type !== 'sequence') return undefined
  const { node, above } = collection
  const style = detectStyleAround(document, node, lastKeyOf(path), above)
  const key = lastKeyOf(path)
  const at = index ?? node.items.length
  return node.flow
    ? addToFlow(document, node, at, renderFlow(value, key, true, style), style)
    : addToBlock(document, node, at, renderBlockItem(value, key, style))
}
