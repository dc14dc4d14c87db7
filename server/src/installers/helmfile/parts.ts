/** Splits a helmfile at its "---" lines. Each part is rendered with the values of the parts before it. */

import { memoizeByObject, once } from '../../base/memoize.ts'
import { attemptWithBudget, createBudgetForText, RenderError } from '../../helm/model/failure.ts'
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
  /** Only its blocks that define values. Version 0 evaluates these first, so that the same part can use them. */
  header(): CompiledTemplate | undefined
}

const HEADER_KEY = /^(?:environments|values|bases):/

/**
 * Replaces the other top-level blocks with line breaks, which keeps the offsets. The actions at the end of a block can
 * belong to it or to the next one.
 */
function keepHeader(text: string, keepsLastActions: boolean): string {
  const blocks = text.split(/^(?=[a-zA-Z])/m).map(block => {
    const lines = HEADER_KEY.test(block) ? block.split('\n') : []
    const kept = keepsLastActions ? lines : lines.slice(0, lines.findLastIndex(line => /^\s*[^\s{#]/.test(line)) + 1)
    return kept.join('\n').padEnd(block.length, '\n')
  })
  return blocks.join('')
}

function createPart(file: ChartFile, text: string, offset: number): Part {
  const source: Source = { locate: ({ start, end }) => ({ file, start: start + offset, end: end + offset }) }
  const attempt = <T>(work: () => T) => attemptWithBudget(createBudgetForText(text), work)
  const compile = (written: string, id: string) => attempt(() => compileTemplate(written, source, `${file.path} ${id}`))
  const compileHeader = () =>
    [true, false]
      .map(keepsLastActions => compile(keepHeader(text, keepsLastActions), `${offset} header`))
      .find((header): header is CompiledTemplate => !(header instanceof RenderError))
  return {
    text,
    plain: once(() => attempt(() => readMap(text, source))),
    template: once(() => compile(text, `${offset}`)),
    header: once(() => (new RegExp(HEADER_KEY, 'm').test(text) ? compileHeader() : undefined)),
  }
}

export const splitParts = memoizeByObject((file: ChartFile): Part[] => {
  const text = file.text()
  const separators = [...text.matchAll(/^---\r?\n/gm)]
  const starts = [0, ...separators.map(({ 0: line, index }) => index + line.length)]
  return starts.map((start, i) => createPart(file, text.slice(start, separators[i]?.index), start))
})
