import { isDeepTree } from '../../yaml/deep.ts'
import { deref } from '../../yaml/fields.ts'
import { keyName } from '../../yaml/key.ts'
import type { Path } from '../../yaml/path.ts'
import type { Node, ScalarNode } from '../../yaml/tree.ts'

/** The tree with other keys and values; the same one if none changes. A node with aliases is only replaced once. */
export function replaceScalars<T extends Node>(root: T, replace: (old: ScalarNode, path: () => Path) => Node): T {
  const known = new Map<Node, Node>()
  const path: (string | number)[] = []
  const below = (step: string | number, node: Node): Node => {
    path.push(step)
    const target = deref(node) ?? node
    const changed = known.get(target) ?? replaced(target)
    if (target.anchor !== undefined) known.set(target, changed)
    path.pop()
    return changed === target ? node : changed
  }
  function replaced(node: Node): Node {
    if (node.type === 'scalar') return replace(node, () => [...path])
    if (node.type === 'alias') return node
    if (node.anchor !== undefined) known.set(node, node)
    if (node.type === 'sequence') {
      const items = node.items.map((item, i) => {
        const value = below(i, item.value)
        return value === item.value ? item : { ...item, value }
      })
      return items.some((item, i) => item !== node.items[i]) ? { ...node, items } : node
    }
    const entries = node.entries.map(entry => {
      const [key, value] = [below(keyName(entry.key), entry.key), below(keyName(entry.key), entry.value)]
      return key === entry.key && value === entry.value ? entry : { ...entry, key, value }
    })
    return entries.some((entry, i) => entry !== node.entries[i]) ? { ...node, entries } : node
  }
  return isDeepTree(root) ? root : (replaced(root) as T)
}
