import { appendMore, formatMore } from '../../../base/wording.ts'
import { atEntry, atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { removeListItem } from '../../shared/lists.ts'
import { defineListCheck, type Repeatable } from '../access-lists.ts'

export const repeatedEntryCheck = defineListCheck({
  tags: ['unnecessary'],
  messages: {
    text: '"{item}" is already in this list and has no effect here.',
    covered: '"{item}" has no effect: "{by}" in the same list covers it.',
    several: '{what} have no effect: "{by}" in the same list covers them.',
    mapping: 'This {of} repeats {of} {first} and has no effect.',
  },
  check({ repeatable }, { report }) {
    for (const list of repeatable()) {
      const { path, items, of } = list
      // All items that one pattern covers are one problem.
      const causes = Map.groupBy(findRedundantItems(list), ({ index, by }) => by ?? index)
      for (const repeats of causes.values()) {
        const { index, first, by } = repeats[0] as Repetition
        const item = items[index] ?? ''
        const more = repeats.length > 1 ? formatMore(repeats.length - 1) : undefined
        const what = of ? `the ${of}` : appendMore(`"${item}"`, more)
        const title = `Remove ${what} (${by === undefined ? 'duplicate' : 'no effect'})`
        const at = of ? atEntry([...path, index]) : atValue([...path, index])
        const message = chooseMessage(repeats.length, by, of)
        const data = { item, what, by: by ?? '', of: of ?? '', first: first + 1 }
        report(message, at, data, {
          related: [
            { at: atEntry([...path, first]), message: by === undefined ? 'First occurrence.' : 'This one counts.' },
          ],
          fixes: [
            {
              title,
              preferred: by === undefined,
              changes: repeats.flatMap(repetition => removeListItem({ path, items }, repetition.index)),
            },
          ],
        })
      }
    }
  },
})

function chooseMessage(repeatCount: number, coveringItem: string | undefined, mappingNoun: string | undefined) {
  if (repeatCount > 1) return 'several'
  if (coveringItem !== undefined) return 'covered'
  return mappingNoun ? 'mapping' : 'text'
}

interface Repetition {
  index: number
  /** The index of the item that has an effect. */
  first: number
  /** The pattern that covers it; undefined if both items are equal. */
  by?: string
}

/**
 * Finds the list items that duplicate an earlier item, or that a wildcard in the list already covers. In each result,
 * `first` is the index of that earlier item or wildcard.
 */
function findRedundantItems({ items, incomplete, patternsFor }: Repeatable): Repetition[] {
  if (items.length < 2) return []
  const firstIndexByItem = new Map<string, number>()
  items.forEach((item, index) => {
    if (!firstIndexByItem.has(item)) firstIndexByItem.set(item, index)
  })
  return items.flatMap((item, index): Repetition[] => {
    if (hasPlaceholder(item) || (incomplete && item === '')) return []
    const firstOccurrence = firstIndexByItem.get(item)
    if (firstOccurrence !== undefined && firstOccurrence !== index) return [{ index, first: firstOccurrence }]
    for (const coveringPattern of patternsFor?.(item) ?? []) {
      const first = firstIndexByItem.get(coveringPattern)
      if (first !== undefined && first !== index) return [{ index, first, by: coveringPattern }]
    }
    return []
  })
}
