/** Turns the matrix of a CI job into alternatives. Only the variables that a helm command uses make a difference. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { sha256Hex } from '../../helm/functions/encodings.ts'
import type { Symbols } from './symbols.ts'

export type Row = ReadonlyMap<string, string>

export interface Matrix {
  rows: readonly Row[]
  /** Whether the job's name or environment has this variable, so that its values are not secret. */
  isLabel(name: string): boolean
}

/** All combinations of one part from each axis. Returns undefined if there are too many. */
export function combineAxes(axes: readonly (readonly Row[])[]): Row[] | undefined {
  if (axes.reduce((count, axis) => count * axis.length, 1) > INPUT_LIMITS.helmCommands.matrixRows) return undefined
  return axes.reduce<Row[]>(
    (rows, axis) => rows.flatMap(row => axis.map(part => new Map([...row, ...part]))),
    [new Map()],
  )
}

const toSuffix = (value: string): string => /[\w.-]*$/.exec(value.slice(-40).replace(/\.ya?ml$/, ''))?.[0] || 'none'

const isBoolean = (value: string): boolean => /^(?:true|false|)$/i.test(value)

/** Enough to tell the rows of a matrix apart, and too few to find a password by its hash. */
const HASH_DIGITS = 3

/** Maps each value of a variable to that of another one. Returns undefined unless they correspond one to one. */
function pairValues(rows: readonly Row[], name: string, otherName: string): Map<string, string> | undefined {
  const pairs = new Map(rows.map(row => [row.get(name) ?? '', row.get(otherName) ?? '']))
  const isFunction = rows.every(row => pairs.get(row.get(name) ?? '') === (row.get(otherName) ?? ''))
  return isFunction && new Set(pairs.values()).size === pairs.size ? pairs : undefined
}

/**
 * Names each value of a variable without showing it: by a label of its rows, or else by a hash of the first variable
 * that identifies them. Unlike a row's number, that stays the same if rows are added or moved, so a diff can pair them.
 */
function createSafeSuffixes({ rows, isLabel }: Matrix, name: string, { budget }: Symbols): (value: string) => string {
  const names = [...(rows[0]?.keys() ?? [])]
  budget.spend((rows.length * names.length) / 64)
  const candidates = names.flatMap(otherName => {
    const pairs = pairValues(rows, name, otherName)
    return pairs && !pairs.values().every(isBoolean) ? { pairs, isShown: isLabel(otherName) } : []
  })
  const best = candidates.find(({ isShown }) => isShown) ?? candidates[0]
  return value => {
    if (isBoolean(value) || isLabel(name)) return toSuffix(value)
    const text = best?.pairs.get(value) ?? value
    return best?.isShown ? toSuffix(text) : sha256Hex(text).slice(0, HASH_DIGITS)
  }
}

export function readMatrixValue({ rows, isLabel }: Matrix, name: string, title: string, symbols: Symbols): string {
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
  const toSafeSuffix = createSafeSuffixes({ rows: fitting, isLabel }, name, symbols)
  const options = values.map(value => ({
    suffix: toSuffix(value),
    safeSuffix: toSafeSuffix(value),
    mayAddFlags: /\s/.test(value),
    choices: { [key]: value },
  }))
  return symbols.create({ key: `${key} ${values.join('|')}`, title, split: { options, isEager: true } })
}
