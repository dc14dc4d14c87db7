/** Relates a problem in a template to the values that its release lacks. */

import { memoizeByObject } from '../../base/memoize.ts'
import type { TemplateMistake } from '../../cluster/gap.ts'
import { traceUnsetValues } from '../../helm/analysis/unset-values.ts'
import type { WrittenSpan } from '../../objects/object.ts'
import { findTemplateParts } from '../../yaml/template/find-parts.ts'
import type { ChartRelease } from '../targets/resource.ts'
import { readLineAt } from './invalid-text.ts'

export const traceRelease = memoizeByObject(({ chart, release }: ChartRelease) =>
  traceUnsetValues(chart.loaded, release),
)

/** Adds the lazy tests for values. `template` is the text of the template that was running. */
export const withValueTests = (
  mistake: TemplateMistake,
  template: string,
  release: ChartRelease,
  printedLine = '',
): TemplateMistake => ({
  ...mistake,
  readsUnknown: () => traceRelease(release)(template).readsUnknown,
  readsUnsetValue: () =>
    EMPTY_TAG.test(printedLine) || namesUnsetValue(mistake.source, traceRelease(release)(template).keys),
})

/** A value that ends with a colon, as in "image: shop:". A helper can print that without naming the tag in this line. */
const EMPTY_TAG = /: \S*:\s*$/

/** A variable can hold any value. */
const VARIABLE = /\$\w/

const namesUnsetValue = (source: WrittenSpan, unsetKeys: ReadonlySet<string>): boolean =>
  VARIABLE.test(readLines(source)) || listValueKeys(source).some(key => unsetKeys.has(key))

/** An action can go on in the next line. */
const readLines = ({ object: { document }, span: { start, end } }: WrittenSpan): string =>
  `${readLineAt(document, start)} ${document.text.slice(start, end)}`

/** A field, or the quoted key of `index`, `get` or `dig`. */
const VALUE_KEY = /(?<=\.)\w+|(?<=\b(?:index|get|dig) [^{}]{1,200}")[\w./-]+(?=")/g

/** Lists the keys of the values that the actions in a line of a template name. */
export function listValueKeys(source: WrittenSpan): string[] {
  const text = readLines(source)
  return findTemplateParts(text).flatMap(({ start, end }) => text.slice(start, end).match(VALUE_KEY) ?? [])
}
