import { listAnd } from '../../base/wording.ts'
import { hasEncryptedValues, type KubernetesObject } from '../../objects/object.ts'

/**
 * Three-valued logic: true, false, or a list of conditions that the files cannot decide. A list means true if all its
 * conditions hold.
 */
export type Truth = boolean | readonly Condition[]

export interface Condition {
  /** What it depends on: "the labels of shop/web-0". */
  on: string
  /** Describes the case in which it is true: "shop/web-0 has app=web". Lazy, because few answers show it. */
  holds(): string
  /** It is true if the files are taken literally. */
  isAsWritten?: boolean
}

export const hasConditions = (answer: Truth): answer is readonly Condition[] => typeof answer !== 'boolean'

export const holdsAsWritten = (answer: Truth): boolean =>
  hasConditions(answer) ? answer.every(({ isAsWritten }) => isAsWritten) : answer

/**
 * Logical OR. If no answer is certainly true, returns the first conditional answer that is true as written, or else the
 * first conditional answer.
 */
export function anyHolds(answers: readonly Truth[]): Truth {
  if (answers.includes(true)) return true
  const open = answers.filter(hasConditions)
  return open.find(holdsAsWritten) ?? open[0] ?? false
}

/** Logical AND. The conditions of all answers are concatenated. */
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
/**
 * Returns the conditional result for a part that a template can change. `isAsWritten` is the result if the file is
 * taken literally.
 */
export const dependsOnTemplate = (isAsWritten: boolean): readonly Condition[] => [{ ...FILLED_IN, isAsWritten }]

/** True under one condition. */
export const holdsOnlyIf = (on: string, holds: string, isAsWritten = false): readonly Condition[] => [
  { on, holds: () => holds, isAsWritten },
]

/** The same as `FILLED_IN`, for values that SOPS has encrypted. */
const DECRYPTED: Condition = { on: 'values that SOPS has encrypted', holds: () => 'the encrypted values match' }

/** Returns the condition for the unknown parts of these objects. */
export const chooseUnknownCause = (objects: readonly (KubernetesObject | undefined)[]): Condition =>
  objects.some(object => object && hasEncryptedValues(object)) ? DECRYPTED : FILLED_IN

/** Names the unknown parts of an object in a sentence. */
export function nameUnknownParts(object: KubernetesObject): string {
  if (hasEncryptedValues(object)) return 'encrypted values'
  return object.document.template ? 'template values' : 'unreadable text'
}

/** Makes a result name encryption, and not a template, as its cause. */
export const blameEncryption = (answer: Truth): Truth =>
  hasConditions(answer)
    ? answer.map(condition => (condition.holds === FILLED_IN.holds ? { ...condition, ...DECRYPTED } : condition))
    : answer
