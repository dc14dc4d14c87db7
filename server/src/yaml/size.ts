import { memoizeByObject } from '../base/memoize.ts'
import { deref } from './fields.ts'
import { childrenOf, isCollection, type Node } from './tree.ts'

/** Aliases can double the size on each line. This is far above every limit that a size is compared with. */
const LARGEST = 2_000_000

/** The number of values after aliases are expanded, up to a limit. Every 20 characters of a text count as one more, because a text can contain JSON. */
export const countExpandedValues = memoizeByObject((root: Node): number => {
  const waiting = [root]
  let size = 0
  while (waiting.length > 0 && size + waiting.length < LARGEST) {
    const node = deref(waiting.pop())
    size += node?.type === 'scalar' ? 1 + node.text.length / 20 : 1
    if (node && isCollection(node)) for (const { value } of childrenOf(node)) waiting.push(value)
  }
  return size + waiting.length
})
