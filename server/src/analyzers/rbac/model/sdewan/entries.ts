import { keyName } from '../../../../yaml/key.ts'
import type { Path } from '../../../../yaml/path.ts'
import type { Entry, Node, SequenceNode } from '../../../../yaml/tree.ts'

/** A resource pattern of the annotation and its label values. Spans refer to the JSON. */
export interface BucketEntry {
  key: string
  /** The path of its value in the JSON. */
  inside: Path
  /** The index among the entries of the object. */
  index: number
  node: Entry
  /** undefined if the value is not a list. */
  list: SequenceNode | undefined
  values: readonly BucketValue[]
  /** Whether the same key is repeated below, so that this entry has no effect. */
  lost: boolean
}

export interface BucketValue {
  /** undefined if the value is neither a string nor null. */
  pattern: string | undefined
  inside: Path
  index: number
  node: Node
}

export function readBucketEntries(root: Node | undefined): BucketEntry[] {
  if (root?.type !== 'mapping') return []
  const last = new Map(root.entries.map((entry, index) => [keyName(entry.key), index]))
  return root.entries.map((node, index) => {
    const key = keyName(node.key)
    const inside = [key]
    const list = node.value.type === 'sequence' ? node.value : undefined
    return { key, inside, index, node, list, values: valuesOf(list, inside), lost: last.get(key) !== index }
  })
}

const valuesOf = (list: SequenceNode | undefined, inside: Path): BucketValue[] =>
  (list?.items ?? []).map(({ value: node }, index) => ({
    pattern: patternOf(node),
    inside: [...inside, index],
    index,
    node,
  }))

/** encoding/json decodes null in a list of strings as the zero value, the empty string. */
function patternOf(node: Node): string | undefined {
  if (node.type !== 'scalar') return undefined
  if (node.value === null) return ''
  return typeof node.value === 'string' ? node.value : undefined
}

export const isNullNode = (node: Node): boolean => node.type === 'scalar' && node.value === null

/**
 * The JSON as encoding/json decodes it into a map[string][]string: null is an empty map or list, and of repeated keys the
 * last one counts. undefined if a part has another type, because the webhook then ignores the whole annotation.
 */
export function decodeBucketsByKey(
  root: Node | undefined,
  entries: readonly BucketEntry[],
): ReadonlyMap<string, readonly string[]> | undefined {
  if (!root || (root.type !== 'mapping' && !isNullNode(root))) return undefined
  const grants = new Map<string, readonly string[]>()
  for (const { key, list, values, node } of entries) {
    if (!list && !isNullNode(node.value)) return undefined
    const patterns = values.flatMap(({ pattern }) => (pattern === undefined ? [] : [pattern]))
    if (patterns.length < values.length) return undefined
    grants.set(key, patterns)
  }
  return grants
}
