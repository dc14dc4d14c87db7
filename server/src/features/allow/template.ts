/** Adds lines to a template. Its tree lacks the conditions, so this reads the text. */

import { type KubernetesObject, sourceOf } from '../../objects/object.ts'
import { prefixOf } from '../../workspace/charts/find-charts.ts'
import { installedChartOf } from '../../workspace/charts/install.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { breakOf, lineEnd, lineStart } from '../../yaml/edit/lines.ts'
import { applyEdits, deletion } from '../../yaml/edit/span-edit.ts'
import { keyName } from '../../yaml/key.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Path } from '../../yaml/path.ts'
import { type Branch, branchesIn } from '../../yaml/template/branches.ts'
import { findParts } from '../../yaml/template/find-parts.ts'
import { type FileEdit, isInFolder, offsetOf } from './file-edit.ts'

export interface TemplateKey {
  uri: string
  /** Of the whole file. */
  text: string
  offset: number
}

export function isTemplate({ uri }: KubernetesObject, built: KubernetesObject): boolean {
  const chart = installedChartOf(built)?.chart
  return chart !== undefined && isInFolder(uri, `${prefixOf(chart.folder)}templates`)
}

/** undefined unless one of the chart's own templates has the key literally. */
export function keyInTemplate(built: KubernetesObject, path: Path, snapshot: Snapshot): TemplateKey | undefined {
  const { object, at } = sourceOf(built, { path, part: 'key' })
  const start = isTemplate(object, built) ? offsetOf(object, built, snapshot) : undefined
  if (start === undefined || !at.span) return undefined
  const key = { uri: object.uri, text: snapshot.files.get(object.uri)?.text() ?? '', offset: start + at.span.start }
  return key.text.startsWith(`${path.at(-1)}:`, key.offset) ? key : undefined
}

/** The dash of an item that is a mapping. undefined unless a template has it literally, and outside of a loop. */
export function itemInTemplate(built: KubernetesObject, path: Path, snapshot: Snapshot): TemplateKey | undefined {
  const item = nodeAt(built.document.root, path)
  const firstKey = item?.type === 'mapping' && !item.flow ? item.entries[0]?.key : undefined
  const key = firstKey && keyInTemplate(built, [...path, keyName(firstKey)], snapshot)
  if (!key || isInRange(key)) return undefined
  const start = lineStart(key.text, key.offset)
  const beforeKey = key.text.slice(start, key.offset)
  return /^ *- +$/.test(beforeKey) ? { ...key, offset: start + beforeKey.indexOf('-') } : undefined
}

export const columnAt = (text: string, offset: number): number => offset - lineStart(text, offset)

/** The conditions and loops that start before a place and contain it: "if .Values.enabled". */
export const blocksAt = ({ text, offset }: Omit<TemplateKey, 'uri'>): Branch => branchesIn(text, [])(offset - 1)

/** The line without the parts that print nothing. */
function printedOf(line: string): string {
  const silent = findParts(line).filter(({ kind }) => kind !== 'output')
  return applyEdits(
    line,
    silent.map(({ start, end }) => deletion(start, end)),
  )
}

/** The lines that can print the value of a key at `column`, and the last end of a line that has only the key's conditions. */
export function linesOfValue({ text, offset }: TemplateKey, column: number): { lines: string[]; end: number } {
  const branchAt = branchesIn(text, [])
  const keyBranch = branchAt(offset)
  const lines: string[] = []
  let [end, isPending] = [lineEnd(text, offset), false]
  const start = end
  for (const { 0: line, index } of text.slice(start).matchAll(/.+/g)) {
    const blocks = branchAt(start + index + line.length)
    const content = printedOf(line)
    const indent = Number(/indent (\d+)/.exec(content)?.[1] ?? content.search(/\S/))
    const isContent = !/^\s*(?:#|$)/.test(content)
    const isInside = isContent && (indent > column || (indent === column && /^\s*- /.test(content)))
    const isNextKey = isContent && !isInside && !/^\s*\{\{/.test(content)
    if (isNextKey || line.startsWith('---') || keyBranch.some((block, i) => block !== blocks[i])) break
    lines.push(line)
    isPending ||= isInside
    if (isPending && blocks.length === keyBranch.length) [end, isPending] = [start + index + line.length, false]
  }
  return { lines, end }
}

export const isInRange = (key: TemplateKey | undefined): boolean =>
  key !== undefined && blocksAt(key).some(block => block.startsWith('range'))

/** Whether the item of `list` that has `key` can differ with other values. Blocks that start or end after it do not count. */
export function hasLogicInItem(list: TemplateKey, key: TemplateKey): boolean {
  const value = list.text.slice(list.offset, linesOfValue(list, columnAt(list.text, list.offset)).end)
  const starts = Array.from(value.matchAll(new RegExp(`^${/^ *-/m.exec(value)?.[0]}\\s`, 'gm')), ({ index }) => index)
  const at = key.offset - list.offset
  const lines = value
    .slice(
      starts.findLast(start => start <= at),
      starts.find(start => start > at),
    )
    .split('\n')
  const last = lines.findLastIndex(line => printedOf(line).trim() !== '')
  return lines.slice(0, last + 1).some(line => line.includes('{{'))
}

/** After the key's value. With column -1, after its document. */
export function insertAfter(key: TemplateKey, column: number, lines: readonly string[]): FileEdit {
  const { end } = linesOfValue(key, column)
  return { uri: key.uri, span: { start: end, end }, newText: ['', ...lines].join(breakOf(key.text)) }
}
