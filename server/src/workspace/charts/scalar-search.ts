/** Searches a chart's text for a YAML scalar, such as the value of a label, without rendering the chart. */

import { prefilter } from '../../base/prefilter.ts'
import type { Chart } from '../../helm/chart.ts'
import type { LoadedChart } from '../../helm/load.ts'
import { canPrintKind } from './template-kinds.ts'

/**
 * Checks whether the templates for these kinds may print one of the scalars with the chart's default values. The scalar
 * must contain the name of the chart or of a dependency, or be written in the values, a helper or such a template.
 */
export const mayPrintScalar = prefilter((chart: Chart, scalars: readonly string[], kinds: readonly string[]) => {
  const names = [chart.name, ...chart.dependencies]
  if (scalars.some(scalar => scalar === '' || names.some(name => scalar.includes(name)))) return true
  return listTexts(chart.loaded, kinds).some(text => scalars.some(scalar => hasScalar(text, scalar)))
})

const listTexts = ({ files, subcharts }: LoadedChart, kinds: readonly string[]): string[] => [
  ...[...files].flatMap(([path, file]) =>
    VALUES_OR_HELPER.test(path) || canPrintKind(file, kinds) ? file.text() : [],
  ),
  ...subcharts.flatMap(subchart => listTexts(subchart, kinds)),
]

const VALUES_OR_HELPER = /^values\.yaml$|^templates\/(?:.*\/)?_/

/** Finds `app: redis`, `- redis`, `[a, redis]` and "redis", but not the word in a sentence, a key or a path. */
function hasScalar(text: string, scalar: string): boolean {
  for (let start = text.indexOf(scalar); start >= 0; start = text.indexOf(scalar, start + 1)) {
    const end = start + scalar.length
    const [before, after] = [text.slice(Math.max(start - 2, 0), start), text.slice(end, end + 2)]
    if (/(?:["'`[,]|[\s:,[}-]\s)$/.test(before) && /^(?:["'`,\]{}\r\n]|\s[\s#\]{}]|\s?$)/.test(after)) return true
  }
  return false
}
