import type { Change, Json } from '../change.ts'
import { findChangeTarget, isEntry, valueNodeAt } from '../change-target.ts'
import type { YamlDocument } from '../document.ts'
import { deref } from '../fields.ts'
import { keyName } from '../key.ts'
import type { Path } from '../path.ts'
import { hasPlaceholder } from '../placeholder.ts'
import { isMergeKey } from '../resolve.ts'
import { mapScalarText } from '../scalar-text/scalar-text.ts'
import { applySpanEdits, type SpanEdit } from '../span-edit.ts'
import { childrenOf, isCollection, type Node, type ScalarNode } from '../tree.ts'
import { nodeToValue } from '../value.ts'
import { changesBetweenValues, isSameJson } from './difference.ts'
import { toHostEdits } from './host-edits.ts'
import { appendValue, insertEntry } from './insert.ts'
import { joinItem } from './join.ts'
import { moveItem } from './move.ts'
import { moveEntry } from './move-entry.ts'
import { formatScalar } from './quote.ts'
import { removeChild } from './remove.ts'
import { replaceValue } from './set.ts'
import { splitItem } from './split.ts'
import { type EditStep, finalStep } from './step.ts'
import { hasTemplatePart } from './template.ts'

/** Applies one change to a document; undefined if that is not possible. */
export function performChange(document: YamlDocument, change: Change): EditStep | undefined {
  switch (change.op) {
    case 'rename':
      return finalStep(rename(document, change.path, change.to))
    case 'set':
      return performSet(document, change.path, change.value)
    case 'remove':
      return performRemove(document, change.path)
    case 'insert':
      return (
        fillEmptyCollection(document, change.path, { [change.key]: change.value }) ??
        finalStep(insertEntry(document, change))
      )
    case 'append':
      return (
        fillEmptyCollection(document, change.path, [change.value]) ??
        finalStep(appendValue(document, change.path, change.value, change.index))
      )
    case 'edit':
      return editEmbeddedText(document, change.path, change.edits, value => performSet(document, change.path, value))
    case 'move':
      return finalStep(moveItem(document, change.path, change.before))
    case 'moveEntry':
      return moveEntry(document, change.path, change.to)
    case 'join':
      return joinItem(document, change.path, change.to)
    case 'split':
      return splitItem(document, change.path)
  }
}

/**
 * The maximum number of changes that a `set` is split into, because each change reparses the text. Above this limit,
 * the whole collection is replaced.
 */
const MAX_SEPARATE_CHANGES = 20

/**
 * Sets the value at `path`. A collection with few differences is changed child by child in follow-up steps, which
 * preserves its formatting. Returns undefined if the old value is missing or contains template code.
 */
function performSet(document: YamlDocument, path: Path, value: Json): EditStep | undefined {
  const oldNode = valueNodeAt(document.root, path)
  if (!oldNode) return undefined
  const oldValue = nodeToValue(oldNode) as Json
  if (isSameJson(oldValue, value)) return finalStep([])
  if (document.template && hasTemplatePart(document.text.slice(oldNode.start, oldNode.end))) return undefined
  const childChanges = hasOnlyLiteralChildren(oldNode) ? changesBetweenValues(path, oldValue, value) : undefined
  return childChanges && childChanges.length <= MAX_SEPARATE_CHANGES
    ? { edits: [], next: childChanges }
    : finalStep(replaceValue(document, path, value))
}

/** A collection that contains all of its entries itself: no merge key or template adds any. */
const hasOnlyLiteralChildren = (node: Node): boolean =>
  isCollection(node) && !node.open && !(node.type === 'mapping' && node.entries.some(entry => isMergeKey(entry.key)))

/**
 * Removes an entry or item. Duplicate keys are all removed, because otherwise an earlier duplicate would take effect.
 */
function performRemove(document: YamlDocument, path: Path): EditStep | undefined {
  const edits = removeChild(document, path)
  const parent = findChangeTarget(document.root, path)?.parent
  const same =
    parent?.type === 'mapping' ? parent.entries.filter(entry => keyName(entry.key) === path.at(-1)).length : 1
  return edits && { edits, next: same > 1 ? [{ op: 'remove', path }] : [] }
}

/**
 * Adds the first child to a collection that is empty, null or missing, by writing `value` as the whole collection. It
 * then gets the style of its neighbors instead of keeping `[]` or `{}`. Returns undefined in all other cases.
 */
function fillEmptyCollection(document: YamlDocument, path: Path, value: Json): EditStep | undefined {
  const oldNode = valueNodeAt(document.root, path)
  const key = path.at(-1)
  if (!oldNode) {
    const parentNode = valueNodeAt(document.root, path.slice(0, -1))
    if (parentNode === undefined || typeof key !== 'string') return undefined
    return { edits: [], next: [{ op: 'insert', path: path.slice(0, -1), key, value }] }
  }
  const isInFlow = document.format === 'json' || findChangeTarget(document.root, path)?.parent.flow
  const isEmpty =
    isCollection(oldNode) &&
    oldNode.flow &&
    childrenOf(oldNode).length === 0 &&
    !isInFlow &&
    oldNode.type === typeOf(value)
  const isNull = oldNode.type === 'scalar' && oldNode.value === null
  return isEmpty || isNull ? finalStep(replaceValue(document, path, value)) : undefined
}

const typeOf = (value: Json): string => (Array.isArray(value) ? 'sequence' : 'mapping')

/**
 * Edits the text of a string in place, and keeps its quotes, escapes and indentation. If that is not possible,
 * `rewrite` writes the whole string.
 */
function editEmbeddedText(
  document: YamlDocument,
  path: Path,
  edits: readonly SpanEdit[],
  rewrite: (value: Json) => EditStep | undefined,
): EditStep | undefined {
  const node = deref(valueNodeAt(document.root, path))
  if (node?.type !== 'scalar' || typeof node.value !== 'string') return undefined
  const scalar = mapScalarText(document, node)
  const documentEdits = scalar ? toHostEdits(document, node, scalar, edits) : []
  return documentEdits.length > 0 ? finalStep(documentEdits) : rewrite(applySpanEdits(node.text, edits))
}

/**
 * Renames the key at `path` and keeps its quotes. Returns undefined if the new key already exists, or if the old key
 * has a duplicate, which would then take effect.
 */
function rename(document: YamlDocument, path: Path, newKey: string): SpanEdit[] | undefined {
  const { root } = document
  const changeTarget = findChangeTarget(root, path)
  if (!changeTarget || !isEntry(changeTarget.child) || changeTarget.child.key.type !== 'scalar') return undefined
  if (path.at(-1) === newKey) return []
  const { key } = changeTarget.child
  const isSpecialKey =
    key.anchor !== undefined || hasPlaceholder(key.text) || (key.tag !== undefined && key.tag !== '!!str')
  if (isSpecialKey || key.start === key.end || findChangeTarget(root, [...path.slice(0, -1), newKey])) return undefined
  if (
    changeTarget.parent.type === 'mapping' &&
    changeTarget.parent.entries.some(otherEntry => isSameKey(otherEntry.key, key))
  )
    return undefined
  const quoteStyle = key.style === 'single' || key.style === 'double' ? key.style : 'plain'
  return [
    {
      span: { start: key.start, end: key.end },
      newText: formatScalar(newKey, document.format === 'json' ? 'double' : quoteStyle, changeTarget.parent.flow),
    },
  ]
}

const isSameKey = (node: Node, otherNode: ScalarNode): boolean =>
  node !== otherNode && node.type === 'scalar' && node.text === otherNode.text
