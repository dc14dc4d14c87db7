import { type ChangeTarget, findChangeTarget, isEntry } from '../change-target.ts'
import type { YamlDocument } from '../document.ts'
import type { Path } from '../path.ts'
import type { SpanEdit } from '../span-edit.ts'
import { childrenOf, type Node } from '../tree.ts'
import { canRemoveSubtrees } from './anchors.ts'
import { removeFromBlock, replaceBlock } from './block.ts'
import { removeFromFlow } from './flow.ts'

/**
 * Removes an entry or item, or `count` consecutive children of a flow collection. Removing the only child leaves `{}`
 * or `[]`. Returns undefined if an alias elsewhere refers to an anchor in the removed text.
 */
export function removeChild(document: YamlDocument, path: Path, count = 1): SpanEdit[] | undefined {
  const changeTarget = findChangeTarget(document.root, path)
  if (!changeTarget || !document.root) return undefined
  const { parent, index } = changeTarget
  const children = childrenOf(parent).slice(index, index + count)
  const removedNodes: Node[] = children.flatMap(child => (isEntry(child) ? [child.key, child.value] : [child.value]))
  if (!canRemoveSubtrees(document.root, removedNodes)) return undefined
  if (parent.flow) return removeFromFlow(document, parent, index, count)
  if (childrenOf(parent).length > 1) return removeFromBlock(document, parent, index)
  // A template may add children, which could not follow `{}` or `[]`.
  if (parent.open) return undefined
  return replaceBlock(document, holderOfTarget(changeTarget), parent, {
    head: parent.type === 'mapping' ? '{}' : '[]',
    body: [],
  })
}

/** Returns the entry or item whose value is the changed collection; undefined if that collection is the root. */
function holderOfTarget({ above, parent }: ChangeTarget) {
  const around = above.at(-2)
  return around && childrenOf(around).find(child => child.value === parent)
}
