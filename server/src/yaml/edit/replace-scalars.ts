import { MAX_DEPTH } from '../deep.ts'
import { deref } from '../fields.ts'
import { keyName } from '../key.ts'
import { isDeferredSchema } from '../parse/schemas.ts'
import type { Path } from '../path.ts'
import type { Node, ScalarNode } from '../tree.ts'

/**
 * Maps each scalar key and value of a tree through `replace`, and returns the same tree if nothing changes. An anchored
 * node is replaced once for all its aliases. Skips very deep levels, which would overflow the stack, and large CRD
 * schemas, which are not parsed yet.
 */
export function replaceScalars<T extends Node>(root: T, replace: (old: ScalarNode, path: () => Path) => Node): T {
  const replacedAnchors = new Map<Node, Node>()
  const path: (string | number)[] = []
  const replaceChild = (step: string | number, node: Node): Node => {
    path.push(step)
    const resolved = deref(node) ?? node
    const changed = replacedAnchors.get(resolved) ?? replaceNode(resolved)
    if (resolved.anchor !== undefined) replacedAnchors.set(resolved, changed)
    path.pop()
    return changed === resolved ? node : changed
  }
  function replaceNode(node: Node): Node {
    if (node.type === 'scalar') return replace(node, () => [...path])
    if (node.type === 'alias' || path.length >= MAX_DEPTH || isDeferredSchema(node)) return node
    if (node.anchor !== undefined) replacedAnchors.set(node, node)
    if (node.type === 'sequence') {
      const items = node.items.map((item, i) => {
        const value = replaceChild(i, item.value)
        return value === item.value ? item : { ...item, value }
      })
      return items.some((item, i) => item !== node.items[i]) ? { ...node, items } : node
    }
    const entries = node.entries.map(entry => {
      const key = replaceChild(keyName(entry.key), entry.key)
      const value = replaceChild(keyName(entry.key), entry.value)
      return key === entry.key && value === entry.value ? entry : { ...entry, key, value }
    })
    return entries.some((entry, i) => entry !== node.entries[i]) ? { ...node, entries } : node
  }
  return replaceNode(root) as T
}
