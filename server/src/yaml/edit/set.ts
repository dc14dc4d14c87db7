import type { Json } from '../change.ts'
import {
  type ChangeTarget,
  findChangeTarget,
  isBlockCollection,
  isEntry,
  lastKeyOf,
  valueNodeAt,
} from '../change-target.ts'
import type { YamlDocument } from '../document.ts'
import type { Path } from '../path.ts'
import { insertion, type SpanEdit } from '../span-edit.ts'
import { type Child, childrenOf, isCollection, type Node } from '../tree.ts'
import { canRemoveSubtrees } from './anchors.ts'
import { replaceBlock } from './block.ts'
import { columnOfOffset, detectLineEnding, indentAll, indentOfLine, lineEnd, lineStart } from './lines.ts'
import {
  type BlockLayout,
  chooseBlockLayout,
  isJsonCollection,
  renderBlock,
  renderFlow,
  type TextLines,
  withOneLineStyle,
} from './render.ts'
import { hasNoText, offsetAfterColon, offsetAfterHead, valueStart } from './slot.ts'
import { type DocumentStyle, detectStyleAround } from './style.ts'
import { nodeEnd } from './unit.ts'

/** Replaces the value at `path`, in the old value's style if possible. */
export function replaceValue(document: YamlDocument, path: Path, value: Json): SpanEdit[] | undefined {
  const { root } = document
  const oldNode = valueNodeAt(root, path)
  if (!root || !oldNode || !canRemoveSubtrees(root, oldNode.type === typeOf(value) ? nodesIn(oldNode) : [oldNode]))
    return undefined
  if (path.length === 0) return setRoot(document, root, value)
  const changeTarget = findChangeTarget(root, path)
  if (!changeTarget) return undefined
  const style = styleFor(document, changeTarget, lastKeyOf(path.slice(0, -1)))
  const isItem = !isEntry(changeTarget.child)
  if (changeTarget.parent.flow)
    return setInFlow(document, changeTarget, renderFlow(value, lastKeyOf(path), isItem, style))
  const staysFlow = isJsonCollection(value) && isCollection(oldNode) && oldNode.flow && childrenOf(oldNode).length > 0
  const layout = staysFlow
    ? {
        head: renderFlow(value, lastKeyOf(path), isItem, withOneLineStyle(style)).join(''),
        body: [],
      }
    : chooseBlockLayout(value, lastKeyOf(path), isItem, style)
  return setInBlock(document, changeTarget, layout, style)
}

function typeOf(value: Json): Node['type'] {
  if (Array.isArray(value)) return 'sequence'
  return isJsonCollection(value) ? 'mapping' : 'scalar'
}

/**
 * Returns a collection's keys and values. If the new value has the same type, only these nodes are lost, and the
 * collection's own anchor stays valid.
 */
const nodesIn = (node: Node): Node[] =>
  isCollection(node)
    ? childrenOf(node).flatMap(child => (isEntry(child) ? [child.key, child.value] : [child.value]))
    : []

/**
 * Returns the style for a replacement value. The old value's quotes, brackets and spacing take precedence over the
 * surrounding style.
 */
function styleFor(
  document: YamlDocument,
  { parent, above: ancestors, child, value: oldNode }: ChangeTarget,
  holderKey: string,
): DocumentStyle {
  const style = detectStyleAround(document, parent, holderKey, ancestors)
  const { text } = document
  const isOnDashLine =
    !isEntry(child) && oldNode.start > child.start + 1 && lineStart(text, oldNode.start) <= child.start
  return {
    ...style,
    gap: isOnDashLine ? () => oldNode.start - child.start : style.gap,
    quoteOf: (key, isItem) => {
      if (oldNode.type !== 'scalar' || style.json) return style.quoteOf(key, isItem)
      if (oldNode.style === 'single' || oldNode.style === 'double') return oldNode.style
      return typeof oldNode.value === 'string' ? 'plain' : style.quoteOf(key, isItem)
    },
    usesFlowList: key =>
      oldNode.type === 'sequence' && oldNode.items.length > 0 ? oldNode.flow : style.usesFlowList(key),
  }
}

/** Replaces a value in a flow collection. An omitted value, as in {a} or {a:}, is inserted, with a colon if needed. */
function setInFlow(
  document: YamlDocument,
  { child, value: oldNode }: ChangeTarget,
  lines: TextLines,
): SpanEdit[] | undefined {
  const { text } = document
  const pad = indentOfLine(text, lineStart(text, child.start))
  const newText = lines.join(detectLineEnding(text) + ' '.repeat(pad))
  if (!hasNoText(oldNode)) return [inPlaceOf(document, child, newText)]
  const afterColon = isEntry(child) ? offsetAfterColon(text, child.key) : undefined
  if (!isEntry(child) || oldNode.tag || oldNode.anchor) return undefined
  return [insertion(afterColon ?? child.key.end, afterColon === undefined ? `: ${newText}` : ` ${newText}`)]
}

/** Returns an edit that replaces a child's value and tag. The anchor is kept for the aliases that refer to it. */
function inPlaceOf(document: YamlDocument, child: Child, newText: string): SpanEdit {
  const { value: old } = child
  const end = nodeEnd(document, old)
  // A comment can directly follow a quote or bracket, but needs a space after a plain scalar.
  const after = document.text[end] === '#' ? ' ' : ''
  if (!old.tag) return { span: { start: old.start, end }, newText: newText + after }
  const anchor = old.anchor ? `&${old.anchor} ` : ''
  return { span: { start: valueStart(document.text, child), end }, newText: anchor + newText + after }
}

/**
 * Replaces a value in a block collection. `layout.head` goes after the colon or dash, and `layout.body` on the lines
 * below.
 */
function setInBlock(
  document: YamlDocument,
  { child, value: oldNode }: ChangeTarget,
  layout: BlockLayout,
  style: DocumentStyle,
): SpanEdit[] | undefined {
  const { text } = document
  const eol = detectLineEnding(text)
  const body = indentAll(layout.body, columnOfOffset(text, child.start))
  const headOffset = offsetAfterHead(text, child)
  if (headOffset === undefined || (oldNode.tag && (isBlockCollection(oldNode) || hasNoText(oldNode)))) return undefined
  const spaceCount = isEntry(child) ? 1 : style.gap() - 1
  if (isBlockCollection(oldNode))
    return replaceBlock(document, child, oldNode, { head: layout.head, body, gap: spaceCount })
  const insertBodyBelow = (offset: number) =>
    body.length > 0 ? [insertion(lineEnd(text, offset), eol + body.join(eol))] : []
  if (hasNoText(oldNode)) {
    return [
      ...(layout.head === '' ? [] : [insertion(headOffset, ' '.repeat(spaceCount) + layout.head)]),
      ...insertBodyBelow(headOffset),
    ]
  }
  const edit = inPlaceOf(document, child, layout.head)
  // A key whose value is now below it ends with its colon, or with its anchor.
  const start = layout.head === '' ? Math.min(headOffset, edit.span.start) : edit.span.start
  return [{ ...edit, span: { ...edit.span, start } }, ...insertBodyBelow(edit.span.end)]
}

/** Replaces the whole document. Comments above and below it stay. */
function setRoot(document: YamlDocument, root: Node, value: Json): SpanEdit[] | undefined {
  if (root.type === 'alias' || root.tag || root.anchor) return undefined
  const style = isCollection(root) ? detectStyleAround(document, root, '', []) : undefined
  if (!style) return undefined
  const blockLines =
    isJsonCollection(value) && !style.json && !(isCollection(root) && root.flow && childrenOf(root).length > 0)
      ? renderBlock(value, '', style)
      : []
  const body = blockLines.length > 0 ? blockLines : renderFlow(value, '', false, style)
  if (isBlockCollection(root))
    return replaceBlock(document, undefined, root, { head: body[0] ?? '', body: body.slice(1) })
  return [{ span: { start: root.start, end: root.end }, newText: body.join(style.break) }]
}
