/** Checks which items of a list in a chart's values appear in the rendered output. */
import type { Json } from '../../yaml/change.ts'
import { cutDocuments } from '../../yaml/parse/cut.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { nodeToValue } from '../../yaml/value.ts'

/**
 * Counts how often each item appears in the lists of the rendered output. Matching is loose, because a template may add
 * keys, such as a protocol, or quote numbers. With `kinds`, only the documents that name one of them count.
 */
export function countInOutput(output: string, items: readonly Json[], kinds?: readonly string[]): number[] {
  const texts = cutDocuments(output)
    .map(({ start, end }) => output.slice(start, end))
    .filter(text => kinds?.some(kind => text.includes(kind)) ?? true)
  const values = texts.map(text => nodeToValue(parseDocument(text).root))
  const printedItems = values.flatMap(listNestedItems)
  return items.map(item => printedItems.filter(printed => includesValue(printed, item)).length)
}

function listNestedItems(value: unknown): unknown[] {
  if (typeof value !== 'object' || value === null) return []
  const children = Object.values(value)
  return [...(Array.isArray(value) ? children : []), ...children.flatMap(listNestedItems)]
}

function includesValue(printed: unknown, wanted: Json): boolean {
  if (typeof wanted !== 'object' || wanted === null) return `${printed}` === `${wanted}`
  if (typeof printed !== 'object' || printed === null || Array.isArray(printed) !== Array.isArray(wanted)) return false
  if (Array.isArray(wanted))
    return wanted.every(item => Object.values(printed).some(child => includesValue(child, item)))
  const entries = new Map(Object.entries(printed))
  return Object.entries(wanted).every(([key, value]) => includesValue(entries.get(key), value))
}

/** Returns one variant of `items` for each way to rename one of their keys to one of `names`. */
export function listRenamedItems(items: readonly Json[], names: Iterable<string>): Json[][] {
  const keys = new Set(items.flatMap(item => Object.keys(item ?? {})))
  const rename = (item: Json, from: string, to: string): Json =>
    Object.fromEntries(Object.entries(item ?? {}).map(([key, value]) => [key === from ? to : key, value]))
  return [...names].flatMap(name => Array.from(keys, key => items.map(item => rename(item, key, name))))
}
