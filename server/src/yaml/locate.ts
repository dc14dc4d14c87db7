import { findLastIndexBefore } from '../base/search.ts'
import { deref, fieldOf } from './fields.ts'
import { keyName } from './key.ts'
import type { Path, Place } from './path.ts'
import { isMergeKey } from './resolve.ts'
import type { Entry, Item, Node, Span } from './tree.ts'

/** Finds places in one tree. */
export interface NodeLocator {
  /** The node at a path, through aliases and merges. If the path ends at an alias, this is the alias. */
  nodeAt(path: Path): Node | undefined
  /**
   * The span of a place, or of its nearest existing parent. A missing value has the span of its whole entry, and the
   * key of an item is its value. Below an alias, the span is in the alias's target.
   */
  spanOf(place: Place): Span
}

/** Creates lookups by field path. If a path does not exist, `spanOf` falls back to its deepest existing ancestor. */
export function createNodeLocator(root: Node | undefined): NodeLocator {
  /** The entry or item for one step of a path. */
  const stepInto = (node: Node | undefined, step: string | number): Entry | Item | undefined => {
    const resolvedNode = deref(node)
    if (resolvedNode?.type === 'mapping') return fieldOf(resolvedNode, String(step))?.entry
    return resolvedNode?.type === 'sequence' && typeof step === 'number' ? resolvedNode.items[step] : undefined
  }
  return {
    nodeAt(path) {
      let node = root
      for (const step of path) node = stepInto(node, step)?.value
      return node
    },
    spanOf({ path, part }) {
      let child: Entry | Item | undefined
      for (const step of path) {
        const next = stepInto(child ? child.value : root, step)
        if (next === undefined) break
        child = next
      }
      if (child === undefined) return root ? { start: root.start, end: root.end } : { start: 0, end: 0 }
      const node = part === 'key' && 'key' in child ? child.key : child.value
      const requestedPart = part === 'entry' ? child : node
      const { start, end } = isEmptySpan(requestedPart) ? child : requestedPart
      return { start, end }
    },
  }
}

/** Returns the node at a path (see `NodeLocator`). */
export const nodeAt = (root: Node | undefined, path: Path): Node | undefined => createNodeLocator(root).nodeAt(path)

/** Returns the span of a place (see `NodeLocator`). */
export const spanOfPlace = (root: Node | undefined, place: Place): Span => createNodeLocator(root).spanOf(place)

const isEmptySpan = (span: Span): boolean => span.start === span.end

/** The path of the innermost entry or item that contains the offset, or ends there. */
export function pathAt(root: Node | undefined, offset: number): Path {
  const path: (string | number)[] = []
  let node = root
  while (node !== undefined) {
    if (node.type === 'mapping') {
      const entry: Entry | undefined = node.entries[findLastIndexBefore(node.entries, offset)]
      if (entry === undefined || offset > entry.end) break
      if (!isMergeKey(entry.key)) path.push(keyName(entry.key))
      node = offset > entry.key.end ? entry.value : undefined
    } else if (node.type === 'sequence') {
      const index = findLastIndexBefore(node.items, offset)
      const item: Item | undefined = node.items[index]
      if (item === undefined || offset > item.end) break
      path.push(index)
      node = item.value
    } else break
  }
  return path
}
