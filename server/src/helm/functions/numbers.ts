/** The template functions of Go, Sprig 3.3 and Helm for comparisons, default values and arithmetic. */

import { failRendering, spendSteps } from '../model/failure.ts'
import { formatGoValue } from '../model/format.ts'
import {
  createList,
  goKindOf,
  goTypeOf,
  int64,
  integerOfValue,
  isDict,
  isList,
  isTruthy,
  type Value,
} from '../model/value.ts'
import { defineFunction, type Functions, isUnknownValue, requireKnown } from './signature.ts'

/** int and int64 can be compared with each other, but not with float64. */
function comparable(a: Value, b: Value): [Value, Value] {
  const x = integerOfValue(a) ?? a
  const y = integerOfValue(b) ?? b
  return goKindOf(x) === goKindOf(y)
    ? [x, y]
    : failRendering(`incompatible types for comparison: ${goTypeOf(requireKnown(a))} and ${goTypeOf(requireKnown(b))}`)
}

function equals(a: Value, b: Value): boolean {
  if (a === null || b === null) return a === b
  const [x, y] = comparable(a, b)
  return isDict(x) || isList(x) ? failRendering(`${goTypeOf(x)} cannot be compared`) : x === y
}

function isLess(a: Value, b: Value): boolean {
  const [x, y] = comparable(requireKnown(a), requireKnown(b))
  if (x === null || y === null || typeof x === 'object' || typeof x === 'boolean')
    failRendering(`invalid type for comparison: ${goTypeOf(a)}`)
  return x < y
}

function steps(start: number, stop: number, step: number): bigint[] {
  const length = step === 0 ? 0 : Math.max(0, Math.ceil((stop - start) / step))
  // Each item takes far more memory than a character.
  spendSteps(16 * length)
  return Array.from({ length }, (_, i) => BigInt(start + i * step))
}

function sequence(args: readonly number[]): string {
  const [start = 1, end = 0] = args.length === 1 ? [1, args[0]] : [args[0], args.at(-1)]
  const direction = end < start ? -1 : 1
  return args.length === 0 || args.length > 3
    ? ''
    : steps(start, end + direction, args.length === 3 ? (args[1] ?? 0) : direction).join(' ')
}

function parseOctal(text: string): bigint {
  const [, sign, digits = '0'] = /^([-+]?)([0-7]{1,21})$/.exec(text) ?? []
  return BigInt(`0o${digits}`) * (sign === '-' ? -1n : 1n)
}

const divisor = (value: bigint): bigint => (value === 0n ? failRendering('division by zero') : value)

const ONE = 10n ** 40n

function toDecimal(value: number): bigint {
  const [mantissa = '', exponent] = value.toExponential().split('e')
  const shift = Number(exponent) - (mantissa.split('.')[1]?.length ?? 0)
  const digits = BigInt(mantissa.replace('.', '')) * ONE
  return shift < 0 ? digits / 10n ** BigInt(-shift) : digits * 10n ** BigInt(shift)
}

/** Sprig computes with decimals, so 0.1 + 0.2 is 0.3. */
const decimal = (operate: (a: bigint, b: bigint) => bigint) =>
  defineFunction('ff*', (first, others) =>
    others.reduce((a, b) => Number(`${operate(toDecimal(a), toDecimal(b))}e-40`), first),
  )

/** Rounds to 16 decimal places. */
function divide(a: bigint, b: bigint): bigint {
  const doubled = (2n * 10n ** 16n * a) / divisor(b)
  return (doubled - doubled / 2n) * 10n ** 24n
}

const extreme = (sign: bigint) =>
  defineFunction('nn*', (first, others) => int64(others.reduce((a, b) => (sign * (b - a) > 0n ? b : a), first)))

export const NUMBER_FUNCTIONS: Functions = {
  not: defineFunction('a', value => !isTruthy(value)),
  eq: defineFunction('aaa*', (a, b, others) => equals(a, b) || others.some(otherValue => equals(a, otherValue))),
  ne: defineFunction('aa', (a, b) => !equals(a, b)),
  lt: defineFunction('aa', isLess),
  le: defineFunction('aa', (a, b) => isLess(a, b) || equals(a, b)),
  gt: defineFunction('aa', (a, b) => !isLess(a, b) && !equals(a, b)),
  ge: defineFunction('aa', (a, b) => !isLess(a, b)),
  default: defineFunction('aa*', (fallback, [value = null]) => (isTruthy(value) ? value : fallback)),
  empty: defineFunction('a', value => !isTruthy(value)),
  coalesce: defineFunction('a*', values => values.find(isTruthy)),
  all: defineFunction('a*', values => values.every(isTruthy)),
  any: defineFunction('a*', values => values.some(isTruthy)),
  ternary: defineFunction('aab', (a, b, condition) => (condition ? a : b)),
  kindOf: defineFunction('a', goKindOf),
  kindIs: defineFunction('sa', (kind, value) => goKindOf(value) === kind),
  typeOf: defineFunction('a', goTypeOf),
  typeIs: defineFunction('sa', (type, value) => goTypeOf(value) === type),
  typeIsLike: defineFunction('sa', (type, value) => [type, `*${type}`].includes(goTypeOf(value))),
  int: defineFunction('n', value => value),
  int64: defineFunction('n', int64),
  float64: defineFunction('f', value => value),
  atoi: defineFunction('s', text => {
    if (/^[-+]?\d{1,18}$/.test(text)) return BigInt(text)
    return isUnknownValue(text) ? text : 0n
  }),
  toDecimal: defineFunction('a', value => (isUnknownValue(value) ? value : int64(parseOctal(formatGoValue(value))))),
  add: defineFunction('n*', values => int64(values.reduce((a, b) => a + b, 0n))),
  add1: defineFunction('n', value => int64(value + 1n)),
  sub: defineFunction('nn', (a, b) => int64(a - b)),
  mul: defineFunction('nn*', (first, others) => others.reduce((a, b) => int64(a.int64 * b), int64(first))),
  div: defineFunction('nn', (a, b) => int64(a / divisor(b))),
  mod: defineFunction('nn', (a, b) => int64(a % divisor(b))),
  max: extreme(1n),
  biggest: extreme(1n),
  min: extreme(-1n),
  add1f: defineFunction('f', value => Number(`${toDecimal(value) + ONE}e-40`)),
  addf: decimal((a, b) => a + b),
  subf: decimal((a, b) => a - b),
  mulf: decimal((a, b) => (a * b) / ONE),
  divf: decimal(divide),
  maxf: defineFunction('ff*', (first, others) => Math.max(first, ...others)),
  minf: defineFunction('ff*', (first, others) => Math.min(first, ...others)),
  floor: defineFunction('f', Math.floor),
  ceil: defineFunction('f', Math.ceil),
  round: defineFunction('fi', (value, digits) => Math.round(value * 10 ** digits) / 10 ** digits),
  until: defineFunction('i', count => createList(steps(0, count, Math.sign(count)), '[]int')),
  untilStep: defineFunction('iii', (start, stop, step) => createList(steps(start, stop, step), '[]int')),
  seq: defineFunction('i*', sequence),
}
