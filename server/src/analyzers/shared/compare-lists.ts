import type { FixRisk } from '../../api/problem.ts'
import type { Path } from '../../yaml/path.ts'
import type { Risk } from '../contract/risk.ts'

interface ItemWithPath {
  path: Path
}

/**
 * The diff of two rule lists. `changed` pairs the rules that were edited in place, and `moved` has a risk for each
 * added, removed or moved rule.
 */
interface ListChange<T> {
  changed: { before: T; after: T }[]
  moved: Risk[]
}

const WOULD: FixRisk = 'change the list of rules'

/**
 * Diffs two rule lists, comparing rules by `textOf`. If a mismatched rule appears later in the other list, the mismatch
 * counts as an insertion or removal, not as an edit. `list` is the path of the list before the change.
 */
export function compareRuleLists<T extends ItemWithPath>(
  list: Path,
  before: readonly T[],
  after: readonly T[],
  textOf: (item: T) => string,
): ListChange<T> {
  const oldTexts = before.map(textOf)
  const newTexts = after.map(textOf)
  const lastOldIndexes = lastPlaces(oldTexts)
  const lastNewIndexes = lastPlaces(newTexts)
  const appearsLater = (lastIndexes: ReadonlyMap<string, number>, text: string | undefined, at: number) =>
    text !== undefined && (lastIndexes.get(text) ?? -1) > at
  const changed: ListChange<T>['changed'] = []
  const moved: Risk[] = []
  let i = 0
  let j = 0
  while (i < before.length || j < after.length) {
    const oldRule = before[i]
    const newRule = after[j]
    if (oldTexts[i] === newTexts[j]) {
      i++
      j++
    } else if (newRule === undefined || appearsLater(lastOldIndexes, newTexts[j], i)) {
      moved.push({ would: WOULD, at: oldRule?.path ?? list })
      i++
    } else if (oldRule === undefined || appearsLater(lastNewIndexes, oldTexts[i], j)) {
      moved.push({ would: WOULD, at: oldRule?.path ?? before.at(-1)?.path ?? list })
      j++
    } else {
      changed.push({ before: oldRule, after: newRule })
      i++
      j++
    }
  }
  return { changed, moved }
}

const lastPlaces = (texts: readonly string[]): Map<string, number> => new Map(texts.map((text, i) => [text, i]))

/** Whether two models have the same contents, in the same order. */
export const areModelsEqual = (a: unknown, b: unknown): boolean => serializeValue(a) === serializeValue(b)

const serializeValue = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) => (part instanceof Map ? [...part] : part))
