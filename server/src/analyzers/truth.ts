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
  /** It is true if the files are taken literally. */
  isAsWritten?: boolean
}

export const hasConditions = (answer: Truth): answer is readonly Condition[] => typeof answer !== 'boolean'

export const holdsAsWritten = (answer: Truth): boolean =>
  hasConditions(answer) ? answer.every(({ isAsWritten }) => isAsWritten) : answer

/** True if one of them is. Otherwise the first one that is true as written decides, or else the first one that can be. */
export function anyHolds(answers: readonly Truth[]): Truth {
  if (answers.includes(true)) return true
  const open = answers.filter(hasConditions)
  return open.find(holdsAsWritten) ?? open[0] ?? false
}

/** True if all of them are. */
export function allHold(answers: readonly Truth[]): Truth {
  if (answers.includes(false)) return false
  const open = answers.filter(hasConditions)
  const conditions = open.length > 1 ? open.flat() : (open[0] ?? [])
  return conditions.length === 0 || conditions
}

/** "shop/web-0 has app=web and the template adds nothing that differs" */
export const formatConditions = (conditions: readonly Condition[]): string =>
  listAnd([...new Set(conditions.map(({ holds }) => holds()))])

/** A template or patch may add, change or omit a part, or a part is unreadable. */
export const FILLED_IN: Condition = {
  on: 'template values, patches or unreadable text',
  holds: () => 'the template values match',
}

/** True only with certain template values. */
export const IF_FILLED_IN: readonly Condition[] = [FILLED_IN]
/** For a part that a template can change, and that has this result as written. */
export const dependsOnTemplate = (isAsWritten: boolean): readonly Condition[] => [{ ...FILLED_IN, isAsWritten }]

/** True under one condition. */
export const holdsOnlyIf = (on: string, holds: string, isAsWritten = false): readonly Condition[] => [
  { on, holds: () => holds, isAsWritten },
]
