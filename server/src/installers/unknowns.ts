/** Creates and combines the unknowns of a plan. */

import type { RenderError } from '../helm/model/failure.ts'
import type { ChartFile } from '../helm/model/types.ts'
import type { Unknown } from './plan.ts'

const joinTexts = (same: readonly Unknown[]): string => [...new Set(same.map(({ text }) => text))].join('\n')

/** Merges the unknowns that read the same. A diff still sees each of their texts. */
export const distinctUnknowns = (unknowns: readonly Unknown[]): Unknown[] =>
  [
    ...Map.groupBy(
      unknowns,
      ({ title, keys, affectsAllObjects }) => `${title}\n${keys}\n${affectsAllObjects}`,
    ).values(),
  ].map(same => ({
    ...same[0],
    text: joinTexts(same),
    otherFiles: [...new Set(same.flatMap(({ otherFiles = [] }) => otherFiles))],
  }))

/** Gives one item for each source, with all keys that it reaches. */
export const groupBySource = (uses: readonly Unknown[]): Unknown[] =>
  [...Map.groupBy(uses, ({ title }) => title)].map(([title, same]) => ({
    ...same[0],
    title,
    text: joinTexts(same.toSorted((a, b) => (a.text < b.text ? -1 : 1))),
    keys: same.every(({ keys }) => keys) ? [...new Set(same.flatMap(({ keys = [] }) => keys))] : undefined,
  }))

/** Quoted text can be a secret, unless it is punctuation or a name in a template. */
const hideValues = (parserText: string): string =>
  parserText
    .replace(/((?:function|variable|template) )?"((?:[^"\\]|\\.)*)"/g, (whole, isName, text) =>
      isName || /^\W{0,3}$/.test(text) ? whole : '"…"',
    )
    .replace(/[\ue000-\ue17f]+/g, '…')

const WHY_OF_ERRORS: Partial<Record<RenderError['kind'], Unknown['why']>> = { failure: 'invalid', limit: 'over-limit' }

/** Describes a file whose evaluation ended in an error. */
export function describeBrokenFile(file: ChartFile, { kind, mistake, message, origin }: RenderError): Unknown {
  const common = { title: file.path, text: file.text(), origin: origin ?? { file, start: 0, end: 0 } }
  if (file.unreadReason !== undefined) return { ...common, why: 'skipped', message: file.unreadReason }
  // With `fail` and `required`, a valid template asks for other values.
  return { ...common, why: (mistake && WHY_OF_ERRORS[kind]) ?? 'not-evaluated', message: hideValues(message) }
}
