import { type LabelSelector, type Labels, selects } from '../../objects/selectors.ts'

const word = (key: string, value: string): string => `${key}=${value}`

/** Finds the objects that a selector selects. Many policies have the same selectors, so each is only evaluated once. */
export function selectedBy<T>(
  all: readonly T[],
  labelsOf: (one: T) => Labels,
): (selector: LabelSelector) => readonly T[] {
  if (all.length === 0) return () => all
  const buckets = new Map<string, T[]>()
  for (const one of all) for (const [key, value] of labelsOf(one)) add(buckets, word(key, value), one)
  const known = new Map<string, readonly T[]>()
  return selector => {
    const { matchLabels, matchExpressions } = selector
    const conditions = matchExpressions.map(({ key, operator, values }) => [key, operator, values])
    const signature = JSON.stringify([...matchLabels, conditions])
    const before = known.get(signature)
    if (before) return before
    const [first] = matchLabels
    const candidates = first ? (buckets.get(word(...first)) ?? []) : all
    const found = candidates.filter(one => selects(selector, labelsOf(one)))
    known.set(signature, found)
    return found
  }
}

/** Finds selectors by labels: returns those whose first condition the labels meet, which may be too many. */
export function bucketsBySelector<T>(
  all: readonly T[],
  wishesOf: (one: T) => Labels,
): (labels: Labels) => readonly T[] {
  const buckets = new Map<string, T[]>()
  const others: T[] = []
  for (const one of all) {
    const [first] = wishesOf(one)
    if (first) add(buckets, word(...first), one)
    else others.push(one)
  }
  return labels => {
    let found = others
    for (const [key, value] of labels) found = found.concat(buckets.get(word(key, value)) ?? [])
    return found
  }
}

function add<T>(buckets: Map<string, T[]>, key: string, one: T): void {
  const bucket = buckets.get(key)
  if (bucket) bucket.push(one)
  else buckets.set(key, [one])
}
