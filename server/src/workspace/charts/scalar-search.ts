/** Searches a chart's text for what it may print, such as the value of a label, without rendering the chart. */

import { prefilter } from '../../base/prefilter.ts'
import type { Chart } from '../../helm/chart.ts'
import type { LoadedChart } from '../../helm/load.ts'
import { canPrintKind } from './template-kinds.ts'

/** What the characters next to a word must be. `before` gets up to three of them, and `after` two. */
type Delimiters = Record<'before' | 'after', RegExp>

/** `app: redis`, `- redis`, `[a, redis]` and "redis", but not the word in a sentence, a key or a path. */
const SCALAR: Delimiters = { before: /(?:["'`[,]|[\s:,[}-]\s)$/, after: /^(?:["'`,\]{}\r\n]|\s[\s#\]{}]|\s?$)/ }

/** Also the "csi" in `{{ .Release.Name }}-csi-provider` and "%s-csi", and a key, because a template can print the keys of a map. */
const START_OF_NAME: Delimiters = { before: /(?:^|[^\w./ -]|\W[ -]|%\w-)$/, after: /^(?:[^\w./]|$)/ }

/**
 * Checks whether the templates for these kinds may print one of the scalars with the chart's default values. The scalar
 * must contain the name of the chart or of a dependency, or be written in the values, a helper or such a template.
 */
export const mayPrintScalar = prefilter((chart: Chart, scalars: readonly string[], kinds: readonly string[]) => {
  const names = [chart.name, ...chart.dependencies]
  if (scalars.some(scalar => scalar === '' || names.some(name => scalar.includes(name)))) return true
  return listTexts(chart.loaded, kinds).some(text => scalars.some(scalar => hasWord(text, scalar, SCALAR)))
})

/**
 * Like `mayPrintScalar`, for a name that starts with the release's name, such as "vault-csi-provider". The chart must have
 * the word that follows, unless that is a number, which can be the index of a loop.
 */
export const mayPrintName = prefilter((chart: Chart, release: string, name: string, kinds: readonly string[]) => {
  const [word = ''] = name.slice(release.length + 1).split('-')
  if (/^\d*$/.test(word) || [chart.name, ...chart.dependencies].some(known => known.includes(word))) return true
  const starts = [word, `${release}-${word}`]
  return listTexts(chart.loaded, kinds).some(text => starts.some(start => hasWord(text, start, START_OF_NAME)))
})

const listTexts = ({ files, subcharts }: LoadedChart, kinds: readonly string[]): string[] => [
  ...[...files].flatMap(([path, file]) => (DATA_OR_HELPER.test(path) || canPrintKind(file, kinds) ? file.text() : [])),
  ...subcharts.flatMap(subchart => listTexts(subchart, kinds)),
]

/** The values, the other files that `.Files.Get` can print as YAML, and the helpers. */
const DATA_OR_HELPER = /^(?!templates\/|crds\/).*\.(?:ya?ml|tpl)$|^templates\/(?:.*\/)?_/

function hasWord(text: string, word: string, { before, after }: Delimiters): boolean {
  let start = text.indexOf(word)
  while (start >= 0) {
    const end = start + word.length
    const isDelimited = before.test(text.slice(Math.max(start - 3, 0), start)) && after.test(text.slice(end, end + 2))
    if (isDelimited && !isInCommentLine(text, start)) return true
    const next = isDelimited ? text.indexOf('\n', start + 1) : start + 1
    start = next < 0 ? -1 : text.indexOf(word, next)
  }
  return false
}

const isInCommentLine = (text: string, offset: number): boolean =>
  /^\s*#/.test(text.slice(text.lastIndexOf('\n', offset) + 1, offset))
