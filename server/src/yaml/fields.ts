import { memoizeByObject } from '../base/memoize.ts'
import { keyName } from './key.ts'
import { PLACEHOLDER } from './placeholder.ts'
import { isMergeKey } from './resolve.ts'
import type { Entry, MappingNode, Node, ScalarNode, SequenceNode } from './tree.ts'

/** An entry of the decoded object: with its JSON key, and after merging. */
export interface Field {
  key: string
  entry: Entry
  value: Node
  /** Came from "<<": the entry belongs to another mapping. */
  merged: boolean
  /** The mapping's own entry that set the key first. */
  first: Entry
}

/** A key that was already set. Both are the mapping's own entries: for a merged field, this is its "<<" entry. */
export interface Duplicate {
  key: string
  entry: Entry
  first: Entry
}

export interface Fields {
  get(key: string): Field | undefined
  all: Field[]
  /**
   * The duplicates that a strict decoder reports. None if a template writes to the mapping, because it may omit one of
   * the two.
   */
  duplicates: Duplicate[]
}

/** Follows aliases; undefined if the anchor does not exist. */
export function deref(node: Node | undefined): MappingNode | SequenceNode | ScalarNode | undefined {
  return node?.type === 'alias' ? deref(node.target) : node
}

/** The most entries that merges can add: far more than any text that go-yaml accepts needs. */
const MAX_MERGED = 10_000

/** The mappings in a merge key's value, in go-yaml's order: the first one of a list comes last. */
function mergeSources(value: Node): MappingNode[] {
  const resolved = deref(value)
  if (resolved?.type === 'mapping') return [resolved]
  if (resolved?.type !== 'sequence' || value.type === 'alias') return []
  return resolved.items
    .map(item => deref(item.value))
    .filter(node => node?.type === 'mapping')
    .reverse()
}

/** An entry to add, and the outer mapping's entry that it comes from. */
interface MergeStep {
  entry: Entry
  outer: Entry
}

/**
 * Yields a mapping's entries with "<<" merges expanded, in the order in which go-yaml v2 sets them: a merge overrides
 * the entries before it. `outer` is the entry as written in `mapping`, which is the "<<" for a merged entry.
 */
function* stepsOf(mapping: MappingNode): Generator<MergeStep> {
  let budget = MAX_MERGED
  for (const writtenEntry of mapping.entries) {
    if (!isMergeKey(writtenEntry.key)) {
      yield { entry: writtenEntry, outer: writtenEntry }
      continue
    }
    const stack: MergeStep[] = [{ entry: writtenEntry, outer: writtenEntry }]
    for (let step = stack.pop(); step && budget > 0; step = stack.pop()) {
      if (!isMergeKey(step.entry.key)) {
        yield step
        continue
      }
      for (const source of mergeSources(step.entry.value).reverse()) {
        budget -= source.entries.length
        for (let i = source.entries.length - 1; i >= 0; i--)
          stack.push({ entry: source.entries[i] as Entry, outer: writtenEntry })
      }
    }
  }
}

/** The fields of a mapping after merging. The last of several equal keys applies, unless they are branches of a template. */
export function fieldsOf(mapping: MappingNode): Fields {
  const fields = new Map<string, Field>()
  const duplicates: Duplicate[] = []
  const set = (entry: Entry, writtenEntry: Entry): void => {
    const key = keyName(entry.key)
    const previousField = fields.get(key)
    const firstEntry = previousField?.first ?? writtenEntry
    if (previousField && !mapping.open) duplicates.push({ key, entry: writtenEntry, first: firstEntry })
    const value = previousField && mapping.open ? mergeBranchValues(previousField.value, entry.value) : entry.value
    fields.set(key, { key, entry, value, merged: entry !== writtenEntry, first: firstEntry })
  }
  if (hasMerge(mapping)) for (const { entry, outer: writtenEntry } of stepsOf(mapping)) set(entry, writtenEntry)
  else for (const entry of mapping.entries) set(entry, entry)
  return { get: key => fields.get(key), all: [...fields.values()], duplicates }
}

/**
 * Combines the values of a key that appears in two template branches. A collection is marked open, and differing
 * scalars become a placeholder.
 */
function mergeBranchValues(earlierValue: Node, laterValue: Node): Node {
  if (laterValue.type === 'mapping' || laterValue.type === 'sequence') return { ...laterValue, open: true }
  if (laterValue.type !== 'scalar' || (earlierValue.type === 'scalar' && earlierValue.value === laterValue.value))
    return laterValue
  return { ...laterValue, text: PLACEHOLDER, value: PLACEHOLDER }
}

const hasMerge = ({ entries }: MappingNode): boolean => entries.some(({ key }) => isMergeKey(key))

/**
 * The largest mapping that `fieldOf` searches linearly. Larger mappings, and mappings with merges or template branches,
 * use a cached index.
 */
const MAX_LINEAR_SEARCH = 16

const readFields = memoizeByObject((mapping: MappingNode): Fields => fieldsOf(mapping))

/** Looks up a field by key. Results can be cached, so the tree must not change afterward. */
export function fieldOf(mapping: MappingNode, key: string): Field | undefined {
  if (mapping.entries.length > MAX_LINEAR_SEARCH || mapping.open) return readFields(mapping).get(key)
  for (let i = mapping.entries.length - 1; i >= 0; i--) {
    const entry = mapping.entries[i] as Entry
    // A merge only overrides the entries before it.
    if (isMergeKey(entry.key)) return readFields(mapping).get(key)
    if (keyName(entry.key) === key) return { key, entry, value: entry.value, merged: false, first: entry }
  }
  return undefined
}
