/** Splits a helmfile at its "---" lines. Each part is rendered with the values of the parts before it. */

import { memoizeByObject, once } from '../../base/memoize.ts'
import { attemptWithBudget, createBudgetForText, type RenderError } from '../../helm/model/failure.ts'
import type { Source } from '../../helm/model/trace.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { Dict } from '../../helm/model/value.ts'
import { type CompiledTemplate, compileTemplate } from './compile.ts'
import { readMap } from './yaml-values.ts'

export interface Part {
  text: string
  /** The part as plain YAML. */
  plain(): Dict | RenderError
  template(): CompiledTemplate | RenderError
}

function createPart(file: ChartFile, text: string, offset: number): Part {
  const source: Source = { locate: ({ start, end }) => ({ file, start: start + offset, end: end + offset }) }
  const attempt = <T>(work: () => T) => attemptWithBudget(createBudgetForText(text), work)
  return {
    text,
    plain: once(() => attempt(() => readMap(text, source))),
    template: once(() => attempt(() => compileTemplate(text, source, `${file.path} ${offset}`))),
  }
}

export const splitParts = memoizeByObject((file: ChartFile): Part[] => {
  const text = file.text()
  const separators = [...text.matchAll(/^---\r?\n/gm)]
  const starts = [0, ...separators.map(({ 0: line, index }) => index + line.length)]
  return starts.map((start, i) => createPart(file, text.slice(start, separators[i]?.index), start))
})
