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

/** Selects up to `longest` items in their original order, and prefers the items for which `matters` is true. */
function kept<T>(list: readonly T[], longest: number, { matters = () => false }: TreeShape<T>): readonly T[] {
  if (list.length <= longest) return list
  const first = new Set(list.filter(matters).slice(0, longest))
  for (const item of list) if (first.size < longest) first.add(item)
  return list.filter(item => first.has(item))
}
