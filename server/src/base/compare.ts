/** Orders two values for `sort` as `<` does, so strings by code unit whatever the locale: -1, 0 or 1. */
export function compareAscending<T extends string | number | bigint>(a: T, b: T): number {
  if (a < b) return -1
  return a > b ? 1 : 0
}
