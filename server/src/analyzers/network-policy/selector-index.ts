import { type LabelSelector, type Labels, selectsLabels } from '../../objects/selectors.ts'

const word = (key: string, value: string): string => `${key}=${value}`

/** Finds the objects that a selector selects. Many policies have the same selectors, so each is only evaluated once. */
export function indexByLabels<T>(
  items: readonly T[],
  labelsOf: (item: T) => Labels,
): (selector: LabelSelector) => readonly T[] {
  if (items.length === 0) return () => items
  const buckets = new Map<string, T[]>()
  for (const item of items) for (const [key, value] of labelsOf(item)) add(buckets, word(key, value), item)
  const known = new Map<string, readonly T[]>()
  return selector => {
    const { matchLabels, matchExpressions } = selector
    const conditions = matchExpressions.map(({ key, operator, values }) => [key, operator, values])
    const signature = JSON.stringify([...matchLabels, conditions])
    const before = known.get(signature)
    if (before) return before
    const [first] = matchLabels
    const candidates = first ? (buckets.get(word(...first)) ?? []) : items
    const matchingItems = candidates.filter(item => selectsLabels(selector, labelsOf(item)))
    known.set(signature, matchingItems)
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
  const buckets = new Map<string, T[]>()
  const others: T[] = []
  for (const item of items) {
    const [first] = requiredLabelsOf(item)
    if (first) add(buckets, word(...first), item)
    else others.push(item)
  }
  return labels => {
    let candidates = others
    for (const [key, value] of labels) candidates = candidates.concat(buckets.get(word(key, value)) ?? [])
    return candidates
  }
}

function add<T>(buckets: Map<string, T[]>, key: string, item: T): void {
  const bucket = buckets.get(key)
  if (bucket) bucket.push(item)
  else buckets.set(key, [item])
}
