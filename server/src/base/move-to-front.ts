/** Returns the preferred items and then the others, each in their order. */
export const moveToFront = <T>(items: readonly T[], isPreferred: (item: T) => boolean): T[] => [
  ...items.filter(isPreferred),
  ...items.filter(item => !isPreferred(item)),
]
