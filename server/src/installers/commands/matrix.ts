/** Turns the matrix of a CI job into alternatives. Only the variables that a helm command uses make a difference. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import type { Symbols } from './symbols.ts'

export type Row = ReadonlyMap<string, string>

/** All combinations of one part from each axis. Returns undefined if there are too many. */
export function combineAxes(axes: readonly (readonly Row[])[]): Row[] | undefined {
  if (axes.reduce((count, axis) => count * axis.length, 1) > INPUT_LIMITS.helmCommands.matrixRows) return undefined
  return axes.reduce<Row[]>(
    (rows, axis) => rows.flatMap(row => axis.map(part => new Map([...row, ...part]))),
    [new Map()],
  )
}

export function readMatrixValue(rows: readonly Row[], name: string, title: string, symbols: Symbols): string {
  const chosen = Object.entries(symbols.choices).filter(([key]) => key.startsWith('matrix.'))
  const fitting = rows.filter(row =>
    chosen.every(([key, value]) => (row.get(key.slice('matrix.'.length)) ?? '') === value),
  )
  symbols.budget.spend(rows.length / 8)
  const key = `matrix.${name}`
  if (!rows.some(row => row.has(name))) return symbols.create({ key, title })
  const values = [...new Set(fitting.map(row => row.get(name) ?? ''))]
  if (values.some(value => value.includes('$'))) return symbols.create({ key, title })
  if (values.length === 1) return values[0] ?? ''
  const toSuffix = (value: string): string => /[\w.-]*$/.exec(value.slice(-40).replace(/\.ya?ml$/, ''))?.[0] || 'none'
  const options = values.map(value => ({ suffix: toSuffix(value), choices: { [key]: value } }))
  return symbols.create({ key: `${key} ${values.join('|')}`, title, split: { options, isEager: true } })
}
