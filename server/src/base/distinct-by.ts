/** The first item for each key, in their order. */
export function distinctBy<Item>(items: Iterable<Item>, keyOf: (item: Item) => unknown): Item[] {
  const firstByKey = new Map<unknown, Item>()
  for (const item of items) {
    const key = keyOf(item)
    if (!firstByKey.has(key)) firstByKey.set(key, item)
  }
  return [...firstByKey.values()]
}
