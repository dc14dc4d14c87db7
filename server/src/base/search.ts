/**
 * Counts the leading elements for which `isBefore` is true, by binary search. They must all come before the other
 * elements, so the result is also the index of the first other element.
 */
export function countLeading<T>(sorted: readonly T[], isBefore: (element: T) => boolean): number {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (isBefore(sorted[middle] as T)) low = middle + 1
    else high = middle
  }
  return low
}

/** The index of the last sorted element that starts at or before the offset; -1 for none. */
export const findLastIndexBefore = (sorted: readonly { start: number }[], offset: number): number =>
  countLeading(sorted, ({ start }) => start <= offset) - 1
