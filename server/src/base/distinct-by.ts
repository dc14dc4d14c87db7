/** Removes items with duplicate keys. It keeps the first item for each key, and preserves the order. */
export function distinctBy<Item>(items: Iterable<Item>, keyOf: (item: Item) => unknown): Item[] {
  const firstByKey = new Map<unknown, Item>()
  for (const item of items) {
    const key = keyOf(item)
    if (!firstByKey.has(key)) firstByKey.set(key, item)
  }
  return [...firstByKey.values()]
}
