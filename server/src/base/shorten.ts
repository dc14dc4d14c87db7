/** How the items of a tree contain others. */
export interface TreeShape<T> {
  below(item: T): readonly T[] | undefined
  withBelow(item: T, below: T[]): T
  /** The item at the end of a list for those that it leaves out. There is at least one. */
  rest(left: readonly T[]): T
  /** Whether an item is left out only after the others of its list. */
  matters?(item: T): boolean
}

/** A list with this many items is not shortened. */
const SHORT = 4

/** Leaves out items of the longest lists of a tree, so that it has about `most` items. */
export function shortenTree<T>(items: readonly T[], most: number, shape: TreeShape<T>): readonly T[] {
  const { below, withBelow, rest } = shape
  const count = (list: readonly T[], longest: number): number =>
    kept(list, longest, shape).reduce((sum, item) => sum + 1 + count(below(item) ?? [], longest), 0)
  if (count(items, Number.POSITIVE_INFINITY) <= most) return items
  let longest = most
  while (longest > SHORT && count(items, longest) > most) longest >>= 1
  const shortened = (list: readonly T[]): T[] => {
    const shown = new Set(kept(list, longest, shape))
    const left = list.filter(item => !shown.has(item))
    const whole = Array.from(shown, item => {
      const inner = below(item)
      return inner ? withBelow(item, shortened(inner)) : item
    })
    return left.length > 0 ? [...whole, rest(left)] : whole
  }
  return shortened(items)
}

/** As many items of a list, in their order. */
function kept<T>(list: readonly T[], longest: number, { matters = () => false }: TreeShape<T>): readonly T[] {
  if (list.length <= longest) return list
  const first = new Set(list.filter(matters).slice(0, longest))
  for (const item of list) if (first.size < longest) first.add(item)
  return list.filter(item => first.has(item))
}
