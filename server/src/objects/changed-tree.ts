import { deref, fieldOf } from '../yaml/fields.ts'
import type { Entry, MappingNode, Node, ScalarNode, SequenceNode } from '../yaml/tree.ts'

/** Returns the new value of a field; undefined if the field is missing and remains so. */
export type FieldChange = (old: Node | undefined) => Node | undefined

/**
 * Returns a copy of `root` with `change` applied to the field at a path. Missing parents are not created, and a list
 * along the path is changed in every item. Returns `root` itself if nothing changes.
 */
export function changeFieldAt(
  root: MappingNode,
  [key = '', ...rest]: readonly string[],
  change: FieldChange,
): MappingNode {
  const field = fieldOf(root, key)
  const oldValue = deref(field?.value)
  const value = rest.length === 0 ? change(oldValue) : oldValue && changedBelow(oldValue, rest, change)
  if (value === undefined || value === oldValue) return root
  // A field from a YAML merge ("<<") belongs to another mapping, so it is overridden by a new entry instead.
  if (field && !field.merged) {
    return { ...root, entries: root.entries.map(entry => (entry === field.entry ? { ...entry, value } : entry)) }
  }
  return { ...root, entries: [...root.entries, { ...NOWHERE, key: createScalarNode(key), value }] }
}

function changedBelow(node: Node, path: readonly string[], change: FieldChange): Node {
  if (node.type === 'mapping') return changeFieldAt(node, path, change)
  return node.type === 'sequence' ? changedItems(node, item => item && changedBelow(item, path, change)) : node
}

export const withTextAt = (root: MappingNode, path: readonly string[], text: string): MappingNode =>
  changeFieldAt(root, path, old => createScalarNode(text, old))

/** The place of new nodes, which the file does not contain. */
const NOWHERE = { start: 0, end: 0 }

export const createScalarNode = (text: string, { start, end } = NOWHERE): ScalarNode => ({
  type: 'scalar',
  style: 'plain',
  text,
  value: text,
  start,
  end,
})

/** Returns a copy of `baseMapping`, or a new mapping, with these string fields added or overwritten. */
export function withTextFields(
  baseMapping: MappingNode | undefined,
  texts: readonly (readonly [string, string])[],
): MappingNode {
  const mapping: MappingNode = baseMapping ?? { type: 'mapping', flow: false, entries: [], open: false, ...NOWHERE }
  const replacedEntries = new Map<Entry, Entry>()
  const addedEntries: Entry[] = []
  for (const [key, text] of new Map(texts)) {
    const field = fieldOf(mapping, key)
    const value = createScalarNode(text, deref(field?.value))
    if (field && !field.merged) replacedEntries.set(field.entry, { ...field.entry, value })
    else addedEntries.push({ ...NOWHERE, key: createScalarNode(key), value })
  }
  return {
    ...mapping,
    entries: [...mapping.entries.map(entry => replacedEntries.get(entry) ?? entry), ...addedEntries],
  }
}

/** Changes each item of a list. */
export const changeEachItem =
  (change: FieldChange): FieldChange =>
  old =>
    old?.type === 'sequence' ? changedItems(old, change) : old

function changedItems(list: SequenceNode, change: FieldChange): SequenceNode {
  const items = list.items.map(item => {
    const old = deref(item.value)
    const value = change(old)
    return value === undefined || value === old ? item : { ...item, value }
  })
  return items.some((item, i) => item !== list.items[i]) ? { ...list, items } : list
}

/** Replaces a text, or each text of a list. */
export const replaceTexts =
  (rename: (text: string) => string): FieldChange =>
  old => {
    if (old?.type === 'sequence') return changedItems(old, replaceTexts(rename))
    const text = old?.type === 'scalar' ? rename(old.text) : ''
    return old?.type !== 'scalar' || text === old.text ? old : createScalarNode(text, old)
  }

/** The text of a field; "" if it has none. */
export function textOfField(mapping: MappingNode, key: string): string {
  const node = deref(fieldOf(mapping, key)?.value)
  return node?.type === 'scalar' && node.value !== null ? node.text : ''
}
