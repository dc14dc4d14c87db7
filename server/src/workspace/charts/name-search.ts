/** Searches a chart's text for a name that it may print, without rendering the chart. */

import type { Chart } from '../../helm/chart.ts'
import type { LoadedChart } from '../../helm/load.ts'
import { canPrintKind } from './template-kinds.ts'

/**
 * Checks whether the templates for these kinds are likely to print a name that starts with the release's name, such as
 * "vault-csi-provider". The chart must have the word that follows, unless that is a number, which can be the index of a
 * loop. This misses a word that a function such as `kebabcase` computes.
 */
export function mentionsName(chart: Chart, release: string, name: string, kinds: readonly string[]): boolean {
  const [word = ''] = name.slice(release.length + 1).split('-')
  if (/^\d*$/.test(word) || [chart.name, ...chart.dependencies].some(known => known.includes(word))) return true
  const starts = [word, `${release}-${word}`]
  return listTexts(chart.loaded, kinds).some(text => starts.some(start => hasWord(text, start)))
}

const listTexts = ({ files, subcharts }: LoadedChart, kinds: readonly string[]): string[] => [
  ...[...files].flatMap(([path, file]) => (DATA_OR_HELPER.test(path) || canPrintKind(file, kinds) ? file.text() : [])),
  ...subcharts.flatMap(subchart => listTexts(subchart, kinds)),
]

/** The values, the other files that `.Files.Get` can print as YAML, and the helpers. */
const DATA_OR_HELPER = /^(?!templates\/|crds\/).*\.(?:ya?ml|tpl)$|^templates\/(?:.*\/)?_/

/**
 * The characters around "csi" in a value, a key, `{{ .Release.Name }}-csi-provider` and "%s-csi", but not in a sentence
 * or a path. They are tested on three characters before the word, and two after it.
 */
const BEFORE_WORD = /(?:^|[^\w./ -]|\W[ -]|%\w-)$/
const AFTER_WORD = /^(?:[^\w./]|$)/

function hasWord(text: string, word: string): boolean {
  let start = text.indexOf(word)
  while (start >= 0) {
    const end = start + word.length
    const isDelimited =
      BEFORE_WORD.test(text.slice(Math.max(start - 3, 0), start)) && AFTER_WORD.test(text.slice(end, end + 2))
    if (isDelimited && !isInCommentLine(text, start)) return true
    const next = isDelimited ? text.indexOf('\n', start + 1) : start + 1
    start = next < 0 ? -1 : text.indexOf(word, next)
  }
  return false
}

const isInCommentLine = (text: string, offset: number): boolean =>
  /^\s*#/.test(text.slice(text.lastIndexOf('\n', offset) + 1, offset))
