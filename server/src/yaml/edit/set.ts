import type { Json } from '../change.ts'
import type { YamlDocument } from '../document.ts'
import type { Path } from '../path.ts'
import { type Child, childrenOf, isCollection, type Node } from '../tree.ts'
import { canRemoveSubtrees } from './anchors.ts'
import { replaceBlock } from './block.ts'
import {
  type ChangeTarget,
  findChangeTarget,
  isBlockCollection,
  isEntry,
  lastKeyOf,
  valueNodeAt,
} from './change-target.ts'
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
import { insertion, type SpanEdit } from './span-edit.ts'
import { type DocumentStyle, detectStyleAround } from './style.ts'
import { nodeEnd } from './unit.ts'

/** Replaces the value at `path`, in the old value's style if possible. */
export function replaceValue(document: YamlDocument, path: Path, value: Json): SpanEdit[] | undefined {
  const { root } = document
  const old = valueNodeAt(root, path)
  if (!root || !old || !canRemoveSubtrees(root, old.type === typeOf(value) ? nodesIn(old) : [old])) return undefined
  if (path.length === 0) return setRoot(document, root, value)
  const changeTarget = findChangeTarget(root, path)
  if (!changeTarget) return undefined
  const style = styleFor(document, changeTarget, lastKeyOf(path.slice(0, -1)))
  const isItem = !isEntry(changeTarget.child)
  if (changeTarget.parent.flow)
    return setInFlow(document, changeTarget, renderFlow(value, lastKeyOf(path), isItem, style))
  const staysFlow = isJsonCollection(value) && isCollection(old) && old.flow && childrenOf(old).length > 0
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
  { parent, above, child, value: old }: ChangeTarget,
  holderKey: string,
): DocumentStyle {
  const style = detectStyleAround(document, parent, holderKey, above)
  const { text } = document
  const isBeside = !isEntry(child) && old.start > child.start + 1 && lineStart(text, old.start) <= child.start
  return {
    ...style,
    gap: isBeside ? () => old.start - child.start : style.gap,
    quoteOf: (key, isItem) => {
      if (old.type !== 'scalar' || style.json) return style.quoteOf(key, isItem)
      if (old.style === 'single' || old.style === 'double') return old.style
      return typeof old.value === 'string' ? 'plain' : style.quoteOf(key, isItem)
    },
    bracketsOf: key => (old.type === 'sequence' && old.items.length > 0 ? old.flow : style.bracketsOf(key)),
  }
}

function setInFlow(
  document: YamlDocument,
  { child, value: old }: ChangeTarget,
  lines: TextLines,
): SpanEdit[] | undefined {
  const { text } = document
  const pad = indentOfLine(text, lineStart(text, child.start))
  const newText = lines.join(detectLineEnding(text) + ' '.repeat(pad))
  if (!hasNoText(old)) return [inPlaceOf(document, child, newText)]
  const colon = isEntry(child) ? offsetAfterColon(text, child.key) : undefined
  if (!isEntry(child) || old.tag || old.anchor) return undefined
  return [insertion(colon ?? child.key.end, colon === undefined ? `: ${newText}` : ` ${newText}`)]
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

function setInBlock(
  document: YamlDocument,
  { child, value: old }: ChangeTarget,
  layout: BlockLayout,
  style: DocumentStyle,
): SpanEdit[] | undefined {
  const { text } = document
  const eol = detectLineEnding(text)
  const body = indentAll(layout.body, columnOfOffset(text, child.start))
  const at = offsetAfterHead(text, child)
  if (at === undefined || (old.tag && (isBlockCollection(old) || hasNoText(old)))) return undefined
  const blanks = isEntry(child) ? 1 : style.gap() - 1
  if (isBlockCollection(old)) return replaceBlock(document, child, old, { head: layout.head, body, gap: blanks })
  const below = (offset: number) => (body.length > 0 ? [insertion(lineEnd(text, offset), eol + body.join(eol))] : [])
  if (hasNoText(old)) {
    return [...(layout.head === '' ? [] : [insertion(at, ' '.repeat(blanks) + layout.head)]), ...below(at)]
  }
  const edit = inPlaceOf(document, child, layout.head)
  // A key whose value is now below it ends with its colon, or with its anchor.
  const start = layout.head === '' ? Math.min(at, edit.span.start) : edit.span.start
  return [{ ...edit, span: { ...edit.span, start } }, ...below(edit.span.end)]
}

/** Replaces the whole document. Comments above and below it stay. */
function setRoot(document: YamlDocument, root: Node, value: Json): SpanEdit[] | undefined {
  if (root.type === 'alias' || root.tag || root.anchor) return undefined
  const style = isCollection(root) ? detectStyleAround(document, root, '', []) : undefined
  if (!style) return undefined
  const lines =
    isJsonCollection(value) && !style.json && !(isCollection(root) && root.flow && childrenOf(root).length > 0)
      ? renderBlock(value, '', style)
      : []
  const body = lines.length > 0 ? lines : renderFlow(value, '', false, style)
  if (isBlockCollection(root))
    return replaceBlock(document, undefined, root, { head: body[0] ?? '', body: body.slice(1) })
  return [{ span: { start: root.start, end: root.end }, newText: body.join(style.break) }]
}
