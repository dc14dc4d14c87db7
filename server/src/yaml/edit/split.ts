import { type ChangeTarget, findChangeTarget, isEntry, lastKeyOf } from '../change-target.ts'
import type { YamlDocument } from '../document.ts'
import type { Path } from '../path.ts'
import type { SpanEdit } from '../span-edit.ts'
import type { Entry } from '../tree.ts'
import { canMoveSubtrees } from './anchors.ts'
import { addToBlock, placeInBlock } from './block.ts'
import { addToFlow } from './flow.ts'
import { columnOfOffset, indentAll, indentOfLine, indentRest, lineStart } from './lines.ts'
import type { TextLines } from './render.ts'
import type { EditStep } from './step.ts'
import { detectStyleAround } from './style.ts'
import { contentEnd, findChildLines } from './unit.ts'

/**
 * Copies a mapping entry with its comments to a new list item: [{a: 1, b: 2}] becomes [{a: 1}, {b: 2}] once the
 * follow-up step has removed the original.
 */
export function splitItem(document: YamlDocument, path: Path): EditStep | undefined {
  const { root } = document
  const changeTarget = findChangeTarget(root, path)
  const item = findChangeTarget(root, path.slice(0, -1))
  if (!root || !changeTarget || !isEntry(changeTarget.child) || item?.parent.type !== 'sequence') return undefined
  if (
    item.value !== changeTarget.parent ||
    changeTarget.parent.type !== 'mapping' ||
    changeTarget.parent.entries.length < 2
  )
    return undefined
  if (!canMoveSubtrees(root, [changeTarget.child.key, changeTarget.child.value], item.child.end)) return undefined
  const edits = changeTarget.parent.flow
    ? addBraced(document, changeTarget, changeTarget.child, item, lastKeyOf(path.slice(0, -1)))
    : placeInBlock(document, item.parent, item.index + 1, itemOf(document, changeTarget, item))
  return edits && { edits, next: [{ op: 'remove', path }] }
}

/** Formats an entry's source lines as a new block item. Comments above the entry go above the dash. */
function itemOf(document: YamlDocument, { parent, index }: ChangeTarget, item: ChangeTarget): string {
  const { text } = document
  const unit = findChildLines(document, parent, index)
  const dash = ' '.repeat(columnOfOffset(text, item.child.start))
  const above = unit.inline ? '' : text.slice(unit.start, lineStart(text, unit.head))
  const entry = ' '.repeat(unit.column) + text.slice(unit.head, unit.end)
  return `${above.replaceAll(/^[ \t]+/gm, dash)}${dash}-${entry.slice(dash.length + 1)}`
}

/** Adds an entry of a flow mapping as a new `{key: value}` item after `item`. */
function addBraced(
  document: YamlDocument,
  changeTarget: ChangeTarget,
  entry: Entry,
  item: ChangeTarget,
  key: string,
): SpanEdit[] | undefined {
  const { parent, index, child, value, above } = item
  const lines = bracedLines(document, changeTarget, entry)
  if (!lines) return undefined
  if (parent.flow) return addToFlow(document, parent, index + 1, lines, detectStyleAround(document, parent, key, above))
  const gap = Math.max(value.start - child.start, 2)
  const [first = '', ...rest] = indentRest(lines, gap)
  return addToBlock(document, parent, index + 1, [`-${' '.repeat(gap - 1)}${first}`, ...rest])
}

/** Wraps an entry's source text in braces, preserving its line breaks; undefined if a comment would be lost. */
function bracedLines(document: YamlDocument, { parent, index }: ChangeTarget, entry: Entry): TextLines | undefined {
  const { text, comments } = document
  const entryLines = findChildLines(document, parent, index)
  const end = contentEnd(document, entry)
  const isOutside = (at: number) => at < entry.start || at >= end
  if (
    !entryLines.inline &&
    comments.some(({ start }) => start >= entryLines.start && start < entryLines.end && isOutside(start))
  )
    return undefined
  const entryIndent = indentOfLine(text, lineStart(text, entry.start))
  const lines = text
    .slice(entry.start, end)
    .split(/\r\n|\n|\r/)
    .map((line, i) => (i === 0 ? line : line.slice(Math.min(entryIndent, indentOfLine(line, 0)))))
  if (entryLines.inline) return `{${lines.join('\n')}}`.split('\n')
  const indentWidth = Math.max(entryLines.column - indentOfLine(text, lineStart(text, parent.start)), 0)
  return ['{', ...indentAll(lines, indentWidth), '}']
}
