import { listAnd } from '../base/wording.ts'

/**
 * Whether something is true: for certain, or only under conditions, because it depends on something that no file shows.
 * The conditions together make it true.
 */
export type Truth = boolean | readonly Condition[]

export interface Condition {
  /** What it depends on: "the labels of shop/web-0". */
  on: string
  /** What makes it true, in words that few answers need: "shop/web-0 has app=web". */
  holds(): string
  /** Names suggest that it is true. */
  isLikely?: boolean
}

export const hasConditions = (answer: Truth): answer is readonly Condition[] => typeof answer !== 'boolean'

/** True if one of them is. Otherwise the most likely one decides. */
export function any(answers: readonly Truth[]): Truth {
  if (answers.includes(true)) return true
  const open = answers.filter(hasConditions)
  return open.find(conditions => conditions.every(({ isLikely }) => isLikely)) ?? open[0] ?? false
}

/** True if all of them are. */
export function all(answers: readonly Truth[]): Truth {
  if (answers.includes(false)) return false
  const open = answers.filter(hasConditions)
  const conditions = open.length > 1 ? open.flat() : (open[0] ?? [])
  return conditions.length === 0 || conditions
}

/** "shop/web-0 has app=web and the template adds nothing that differs" */
export const conditionsInWords = (conditions: readonly Condition[]): string =>
  listAnd([...new Set(conditions.map(({ holds }) => holds()))])

/** A template or patch may add, change or omit a part, or a part is unreadable. */
export const FILLED_IN: Condition = {
  on: 'template values, patches or unreadable text',
  holds: () => 'the template values match',
}
