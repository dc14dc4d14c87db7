/** What the comparisons of the commands share: how to read a verdict of `explain`, and how to count. */
import type { Explanation } from '../../../server/src/index.ts'

export interface Comparison {
  /** The number of verdicts that were compared with a list. */
  readonly total: number
  readonly violations: readonly string[]
}

/** `judged` has an item for each compared verdict, which is undefined if the commands agree. */
export const toComparison = (judged: readonly (string | undefined)[]): Comparison => ({
  total: judged.length,
  violations: judged.filter(violation => violation !== undefined),
})

/** "Allowed by these files" is true. It is undefined if the verdict leans neither way, or if the installations disagree. */
export function isAllowed({ word, likely = word, table }: Explanation): boolean | undefined {
  return table || (likely !== 'Allowed' && likely !== 'Denied') ? undefined : likely === 'Allowed'
}

/** Whether the verdict is a table, or has a question mark. */
export const isUncertain = ({ word }: Explanation): boolean => word === 'Depends'

/** Whether an entry or a verdict of a list says that only some installations have it. */
export const isMarked = (entry: object): boolean => 'onlyIn' in entry && entry.onlyIn !== undefined

export const isInChart = ({ uri }: { readonly uri: string }): boolean => /(^|\/)templates\//.test(uri)

/** Whether a list states each assumption of an answer, such as the name and the namespace of a release. */
export const hasSameAssumptions = ({ assumptions }: Explanation, list: Pick<Explanation, 'assumptions'>): boolean =>
  assumptions.every(assumption => list.assumptions.includes(assumption))

export const quoteVerdict = (request: string, { verdict }: Explanation): string =>
  `whichrule explain "${request}" says:\n  ${verdict}`
