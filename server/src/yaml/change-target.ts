import { deref, fieldOf } from './fields.ts'
import type { Path } from './path.ts'
import { isMergeKey } from './resolve.ts'
import { type Child, type Collection, type Entry, isCollection, type MappingNode, type Node } from './tree.ts'

/** The value that a change applies to, and the collection that contains it. */
export interface ChangeTarget {
  parent: Collection
  /** The index of the child in its parent. */
  index: number
  child: Child
  value: Node
  /** The collections on the path to it, from the root to `parent`. */
  above: Collection[]
}

/** A mapping or sequence in block style. */
export const isBlockCollection = (node: Node): node is Collection => isCollection(node) && !node.flow

export const isEntry = (child: Child): child is Entry => 'key' in child

/** The child at `path`, through aliases and merge keys; undefined for the root, or if there is none. */
export function findChangeTarget(root: Node | undefined, path: Path): ChangeTarget | undefined {
  let node = root
  let changeTarget: ChangeTarget | undefined
  const ancestors: Collection[] = []
  for (const step of path) {
    const collection = deref(node)
    const child = collection && childAt(collection, step)
    if (!child) return undefined
    ancestors.push(child.parent)
    changeTarget = { ...child, above: [...ancestors] }
    node = child.value
  }
  return changeTarget
}

/** The value at `path`; the root for the empty path. */
export function valueNodeAt(root: Node | undefined, path: Path): Node | undefined {
  let node = root
  for (const step of path) {
    const collection = deref(node)
    node = collection && childAt(collection, step)?.value
  }
  return node
}

/** Returns the collection at `path`, following aliases, together with its ancestors. */
export function collectionAt(
  root: Node | undefined,
  path: Path,
): { node: Collection; above: Collection[] } | undefined {
  const changeTarget = findChangeTarget(root, path)
  const node = deref(path.length === 0 ? root : changeTarget?.value)
  if (!isCollection(node)) return undefined
  return { node, above: changeTarget?.above ?? [] }
}

function childAt(collection: Node, step: string | number): Omit<ChangeTarget, 'above'> | undefined {
  if (collection.type === 'sequence' && typeof step === 'number') {
    const child = collection.items[step]
    return child && { parent: collection, index: step, child, value: child.value }
  }
  if (collection.type !== 'mapping' || typeof step === 'number') return undefined
  const field = fieldOf(collection, step)
  const parent = field && (field.merged ? findMappingWithEntry(collection, field.entry, 0) : collection)
  return parent && { parent, index: parent.entries.indexOf(field.entry), child: field.entry, value: field.entry.value }
}

/** The depth of nested merges that is supported. go-yaml has no limit, but usually there is one level. */
const MERGE_DEPTH = 8

/** Finds the mapping in which `entry` is written: `mapping` itself, or a mapping that it merges with "<<". */
function findMappingWithEntry(mapping: MappingNode, entry: Entry, depth: number): MappingNode | undefined {
  if (mapping.entries.includes(entry)) return mapping
  if (depth === MERGE_DEPTH) return undefined
  for (const { key, value } of mapping.entries) {
    if (!isMergeKey(key)) continue
    const source = deref(value)
    const sources = source?.type === 'sequence' ? source.items.map(item => deref(item.value)) : [source]
    for (const mergedNode of sources) {
      const holder = mergedNode?.type === 'mapping' ? findMappingWithEntry(mergedNode, entry, depth + 1) : undefined
      if (holder) return holder
    }
  }
  return undefined
}

/** The key that an item belongs to: the last one in its path. */
export const lastKeyOf = (path: Path): string => String(path.findLast(step => typeof step === 'string') ?? '')
