/** Relates a problem in a template to the values that its release lacks. */

import { memoizeByObject } from '../../base/memoize.ts'
import type { TemplateMistake } from '../../cluster/gap.ts'
import { traceUnsetValues } from '../../helm/analysis/unset-values.ts'
import type { WrittenSpan } from '../../objects/object.ts'
import type { ChartRelease } from '../targets/resource.ts'
import { readLineAt } from './invalid-text.ts'

export const traceRelease = memoizeByObject(({ chart, release }: ChartRelease) =>
  traceUnsetValues(chart.loaded, release),
)

/** Adds the lazy tests for values. `template` is the text of the template that was running. */
export const withValueTests = (mistake: TemplateMistake, template: string, release: ChartRelease): TemplateMistake => ({
  ...mistake,
  readsUnknown: () => traceRelease(release)(template).readsUnknown,
  readsUnsetValue: () => namesUnsetValue(mistake.source, traceRelease(release)(template).keys),
})

/** A variable can hold any value. */
const VARIABLE = /\$\w/

const namesUnsetValue = (source: WrittenSpan, unsetKeys: ReadonlySet<string>): boolean =>
  VARIABLE.test(readLineAt(source.object.document, source.span.start)) ||
  listValueKeys(source).some(key => unsetKeys.has(key))

/** A path below .Values, a field of the dot inside "with" or "range", or a quoted key. Helm's own objects are capitalized. */
const VALUE_PATH = /(?<=\.Values)(?:\.\w+)+|(?<=[\s({])\.[a-z][\w.]*|(?<=\.Values.{0,200}")[\w-]+(?=")/g

/** Lists the keys of the values that a line of a template names. */
export const listValueKeys = ({ object, span }: WrittenSpan): string[] =>
  (readLineAt(object.document, span.start).match(VALUE_PATH) ?? []).flatMap(path => path.split('.')).filter(Boolean)
