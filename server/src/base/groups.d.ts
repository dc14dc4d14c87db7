/** `Map.groupBy` never makes an empty group, which TypeScript's own declaration does not say. */
interface MapConstructor {
  groupBy<Key, Item>(items: Iterable<Item>, keyOf: (item: Item, index: number) => Key): Map<Key, [Item, ...Item[]]>
}
