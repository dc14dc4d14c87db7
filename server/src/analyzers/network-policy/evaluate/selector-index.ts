import { type LabelSelector, type Labels, selectsLabels } from '../../../objects/selectors.ts'

const word = (key: string, value: string): string => `${key}=${value}`

/** Finds the objects that a selector selects. Many policies have the same selectors, so each is only evaluated once. */
export function indexByLabels<T>(
  items: readonly T[],
  labelsOf: (item: T) => Labels,
): (selector: LabelSelector) => readonly T[] {
  if (items.length === 0) return () => items
  const itemsByLabel = new Map<string, T[]>()
  for (const item of items) for (const [key, value] of labelsOf(item)) add(itemsByLabel, word(key, value), item)
  const resultCache = new Map<string, readonly T[]>()
  return selector => {
    const { matchLabels, matchExpressions } = selector
    const conditions = matchExpressions.map(({ key, operator, values }) => [key, operator, values])
    const signature = JSON.stringify([...matchLabels, conditions])
    const cachedItems = resultCache.get(signature)
    if (cachedItems) return cachedItems
    const [firstLabel] = matchLabels
    const candidates = firstLabel ? (itemsByLabel.get(word(...firstLabel)) ?? []) : items
    const matchingItems = candidates.filter(item => selectsLabels(selector, labelsOf(item)))
    resultCache.set(signature, matchingItems)
    return matchingItems
  }
}

/**
 * Indexes items by the first label that their selector requires. The returned lookup is a prefilter: callers must still
 * test the whole selector.
 */
export function indexBySelector<T>(
  items: readonly T[],
  requiredLabelsOf: (item: T) => Labels,
): (labels: Labels) => readonly T[] {
  const itemsByLabel = new Map<string, T[]>()
  const itemsWithoutLabel: T[] = []
  for (const item of items) {
    const [firstLabel] = requiredLabelsOf(item)
    if (firstLabel) add(itemsByLabel, word(...firstLabel), item)
    else itemsWithoutLabel.push(item)
  }
  return labels => {
    let candidates = itemsWithoutLabel
    for (const [key, value] of labels) candidates = candidates.concat(itemsByLabel.get(word(key, value)) ?? [])
    return candidates
  }
}

function add<T>(buckets: Map<string, T[]>, key: string, item: T): void {
  const bucket = buckets.get(key)
  if (bucket) bucket.push(item)
  else buckets.set(key, [item])
}
