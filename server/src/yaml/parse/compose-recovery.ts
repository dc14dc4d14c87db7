import type { Entry, Item } from '../tree.ts'
import { type Builder, innermostCollection } from './builder.ts'

/** Tree operations for error recovery, which attach badly indented children to their most likely parent. */

/** Treats an over-indented block as a continuation of the innermost collection. */
export function joinDeeperBlock(b: Builder): void {
  const frame = innermostCollection(b)
  if (frame) frame.joined++
}

/** Ends a block started by `joinDeeperBlock`. Returns false if no such block is open. */
export function leaveJoinedBlock(b: Builder): boolean {
  const frame = innermostCollection(b)
  if (!frame || frame.joined === 0) return false
  frame.joined--
  return true
}

/** Removes the last child from the innermost collection and opens it again, if it is a block of that type. */
export function reopenLastChild(builder: Builder, type: 'mapping' | 'sequence'): boolean {
  const frame = innermostCollection(builder)
  if (!frame || frame.key !== undefined) return false
  const { node } = frame
  const children: readonly (Entry | Item)[] = node.type === 'mapping' ? node.entries : node.items
  const lastChild = children[children.length - 1]
  const value = lastChild?.value
  if (lastChild === undefined || value?.type !== type || value.flow) return false
  if (node.type === 'mapping') frame.key = node.entries.pop()?.key
  else node.items.pop()
  frame.childStart = lastChild.start
  if (value.anchor !== undefined) builder.openAnchored.add(value)
  builder.frames.push({ node: value, key: undefined, childStart: -1, loose: false, joined: 0 })
  return true
}
