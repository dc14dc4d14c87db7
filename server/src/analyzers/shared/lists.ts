import { quotedAnd } from '../../base/wording.ts'
import type { Change, FixPlan } from '../../yaml/change.ts'
import type { Path } from '../../yaml/path.ts'

/** A list of strings with its place; `items` have the same numbers as in the file. */
export interface TextList {
  path: Path
  items: readonly string[]
}

export const isListed = ({ items }: TextList, word: string): boolean => items.includes(word)

/** Replaces one item with `words`, or removes it if there are none. */
export function replaceListItem(list: TextList, index: number, words: readonly string[]): Change[] {
  const [first, ...more] = words
  if (first === undefined) return removeListItem(list, index)
  return [
    { op: 'set', path: [...list.path, index], value: first },
    ...more.map((value): Change => ({ op: 'append', path: list.path, value, ...after(list, index) })),
  ]
}

/** The fix that replaces an item with the intended words, or removes it if the list already has all of them. */
export function correctItemFix(list: TextList, index: number, words: readonly string[]): FixPlan[] {
  if (words.length === 0) return []
  const missing = words.filter(word => !isListed(list, word))
  const title =
    missing.length > 0
      ? `Change to ${quotedAnd(missing)}`
      : `Remove "${list.items[index]}" (${quotedAnd(words)} ${words.length > 1 ? 'are' : 'is'} already listed)`
  return [{ title, preferred: true, changes: replaceListItem(list, index, missing) }]
}

/** Removes one item, or the whole list if it is the only one. */
export function removeListItem(list: TextList, index: number): Change[] {
  return [{ op: 'remove', path: list.items.length === 1 ? list.path : [...list.path, index] }]
}

/** The position after an item; {} is the end of the list. */
const after = (list: TextList, index: number) => (index + 1 < list.items.length ? { index: index + 1 } : {})
