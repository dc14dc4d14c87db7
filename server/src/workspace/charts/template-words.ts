/** Reads the {{WORD}} of a values file as an unknown value. Helm rejects it, so a step before Helm must replace it. */

import { memoizeByObject } from '../../base/memoize.ts'
import { listAnd } from '../../base/wording.ts'
import { type Gap, IN_TARGET } from '../../cluster/gap.ts'
import { buildCallGraph } from '../../helm/analysis/call-graph.ts'
import { attemptWithBudget, RenderError } from '../../helm/model/failure.ts'
import { readHelmValues } from '../../helm/model/read-values.ts'
import { NOWHERE } from '../../helm/model/trace.ts'
import type { ChartFile, Release, ValuesLayer } from '../../helm/model/types.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { inputsOfValues, listUnknownKeys } from '../targets/gap-inputs.ts'
import { findDecidingValues, inputsOfDecidingValues } from './deciding-values.ts'
import { listAccessReaders } from './policy-lines.ts'
import type { UnknownValuesOfRelease } from './unknown-values.ts'

/** Only an unquoted word at the start of a value is invalid YAML. In a string, it can be meant for tpl or for another program. */
const WORD_AT_START = /^([ -]*(?:[^\s#"'|>][^\n#]*?: +|- +))(\{\{ *[A-Za-z_][\w-]* *\}\})/gm

const writtenFiles = new WeakMap<ChartFile, ChartFile>()

const maskWords = memoizeByObject((file: ChartFile): ChartFile => {
  if (!file.text().includes('{{') || isValid(file.text())) return file
  // The length stays, so that each offset is also one of the file.
  const text = file
    .text()
    .replace(WORD_AT_START, (_, key: string, word: string) => key + PLACEHOLDER.repeat(word.length))
  if (!isValid(text)) return file
  const masked = { path: file.path, text: () => text }
  writtenFiles.set(masked, file)
  return masked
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

/** A placeholder does not show which word it stands for, so a diff compares the words that roles and policies read. */
export function listGapsOfWords(chart: Chart, { values }: Release): Gap[] {
  return values.flatMap(layer => {
    const written = 'file' in layer && writtenFiles.get(layer.file)
    if (!written) return []
    const graph = buildCallGraph(chart.loaded)
    const only = listUnknownKeys(inputsOfValues([layer]))
      .filter(key => listAccessReaders([key], graph).length > 0)
      .map(key => key.replace(/.*\./, ''))
    const yaml = written
      .text()
      .replace(WORD_AT_START, (_, key: string, word: string) => key + word.replace(/[{} ]/g, ''))
    const gap: Gap = {
      id: `words ${written.path}`,
      title: `the values of chart ${chart.name}`,
      subject: `chart ${chart.name}`,
      why: 'unknown-value',
      about: 'what replaces the {{…}} words',
      cause: { type: 'unsupported' },
      scope: { ...IN_TARGET, kinds: [] },
      inputs: [{ name: '', yaml, only, path: written.path }],
      isOnlyForDiff: true,
    }
    return only.length > 0 ? gap : []
  })
}

/** Returns the same layer if it has no such word. */
export function withUnknownWords(layer: ValuesLayer): ValuesLayer {
  return 'file' in layer && maskWords(layer.file) !== layer.file ? { file: maskWords(layer.file) } : layer
}
