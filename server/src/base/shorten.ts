/** Tells `shortenTree` how to read and replace an item's children. */
export interface TreeShape<T> {
  below(item: T): readonly T[] | undefined
  withBelow(item: T, below: T[]): T
  /** Creates the summary item that replaces the omitted items. `left` is never empty. */
  rest(left: readonly T[]): T
  /** Whether an item is kept in preference to its siblings. */
  matters?(item: T): boolean
}

/** A list with this many items is not shortened. */
const SHORT = 4

/**
 * Shortens a tree to about `maxItems` items, by halving the allowed number of siblings until the tree fits. A summary
 * item replaces the omitted siblings.
 */
export function shortenTree<T>(items: readonly T[], maxItems: number, shape: TreeShape<T>): readonly T[] {
  const { below: childrenOf, withBelow: withChildren, rest: summarize } = shape
  const count = (list: readonly T[], maxSiblings: number): number =>
    kept(list, maxSiblings, shape).reduce((sum, item) => sum + 1 + count(childrenOf(item) ?? [], maxSiblings), 0)
  if (count(items, Number.POSITIVE_INFINITY) <= maxItems) return items
  let maxSiblings = maxItems
  while (maxSiblings > SHORT && count(items, maxSiblings) > maxItems) maxSiblings >>= 1
  const shortenSiblings = (list: readonly T[]): T[] => {
    const keptItems = new Set(kept(list, maxSiblings, shape))
    const omittedItems = list.filter(item => !keptItems.has(item))
    const shortenedItems = Array.from(keptItems, item => {
      const children = childrenOf(item)
      return children ? withChildren(item, shortenSiblings(children)) : item
    })
    return omittedItems.length > 0 ? [...shortenedItems, summarize(omittedItems)] : shortenedItems
  }
  return shortenSiblings(items)
}

/** Selects up to `longest` items in their original order, and prefers the items for which `matters` is true. */
function kept<T>(list: readonly T[], longest: number, { matters = () => false }: TreeShape<T>): readonly T[] {
  if (list.length <= longest) return list
  const first = new Set(list.filter(matters).slice(0, longest))
  for (const item of list) if (first.size < longest) first.add(item)
  return list.filter(item => first.has(item))
}
