/** Reads the {{WORD}} of a values file as an unknown value. Helm rejects it, so a step before Helm must replace it. */

import { memoizeByObject } from '../../base/memoize.ts'
import { listAnd } from '../../base/wording.ts'
import { attemptWithBudget, RenderError } from '../../helm/model/failure.ts'
import { readHelmValues } from '../../helm/model/read-values.ts'
import { NOWHERE } from '../../helm/model/trace.ts'
import type { ChartFile, Release, ValuesLayer } from '../../helm/model/types.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { findDecidingValues, inputsOfDecidingValues } from './deciding-values.ts'
import type { UnknownValuesOfRelease } from './unknown-values.ts'

/** Only an unquoted word at the start of a value is invalid YAML. In a string, it can be meant for tpl or for another program. */
const WORD_AT_START = /^([ -]*(?:[^\s#"'|>][^\n#]*?: +|- +))(\{\{ *[A-Za-z_][\w-]* *\}\})/gm

const maskWords = memoizeByObject((file: ChartFile): ChartFile => {
  if (!file.text().includes('{{') || isValid(file.text())) return file
  // The length stays, so that each offset is also one of the file.
  const text = file
    .text()
    .replace(WORD_AT_START, (_, key: string, word: string) => key + PLACEHOLDER.repeat(word.length))
  return isValid(text) ? { path: file.path, text: () => text } : file
})

const isValid = (text: string): boolean =>
  !(attemptWithBudget({ steps: Infinity }, () => readHelmValues(text, NOWHERE)) instanceof RenderError)

/** Finds the words in these files that decide a policy. */
export function findDecidingWords(
  chart: Chart,
  files: readonly ChartFile[],
  { name, values }: Release,
): Omit<UnknownValuesOfRelease, 'namespace'> {
  const paths = files.filter(file => maskWords(file) !== file).map(({ path }) => path)
  const release = { values, unknown: [] }
  const unknown = paths.length > 0 ? findDecidingValues(chart, release, listAnd(paths)) : []
  return {
    title: `release ${name}`,
    unknown,
    unknownInputs: unknown.length > 0 ? inputsOfDecidingValues(chart, release) : [],
  }
}

/** Returns the same layer if it has no such word. */
export function withUnknownWords(layer: ValuesLayer): ValuesLayer {
  return 'file' in layer && maskWords(layer.file) !== layer.file ? { file: maskWords(layer.file) } : layer
}
