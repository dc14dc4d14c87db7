/** Comparisons, defaults and arithmetic of Go, Sprig 3.3 and Helm. */
import { fail, spend } from '../failure.ts'
import { int64, integerOf, isDict, isList, isTrue, kindOf, listOf, typeOf, type Value } from '../value.ts'
import { define, type Functions, isUnknown, known } from './signature.ts'

/** int and int64 can be compared with each other, but not with float64. */
function comparable(a: Value, b: Value): [Value, Value] {
  const [x, y] = [integerOf(a) ?? a, integerOf(b) ?? b]
  return kindOf(x) === kindOf(y)
    ? [x, y]
    : fail(`incompatible types for comparison: ${typeOf(known(a))} and ${typeOf(known(b))}`)
}

function equals(a: Value, b: Value): boolean {
  if (a === null || b === null) return a === b
  const [x, y] = comparable(a, b)
  return isDict(x) || isList(x) ? fail(`${typeOf(x)} cannot be compared`) : x === y
}

function isLess(a: Value, b: Value): boolean {
  const [x, y] = comparable(known(a), known(b))
  if (x === null || y === null || typeof x === 'object' || typeof x === 'boolean')
    fail(`invalid type for comparison: ${typeOf(a)}`)
  return x < y
}

function steps(start: number, stop: number, step: number): bigint[] {
  const length = step === 0 ? 0 : Math.max(0, Math.ceil((stop - start) / step))
  // Each item takes far more memory than a character.
  spend(16 * length)
  return Array.from({ length }, (_, i) => BigInt(start + i * step))
}

function sequence(args: readonly number[]): string {
  const [start = 1, end = 0] = args.length === 1 ? [1, args[0]] : [args[0], args.at(-1)]
  const direction = end < start ? -1 : 1
  return args.length === 0 || args.length > 3
    ? ''
    : steps(start, end + direction, args.length === 3 ? (args[1] ?? 0) : direction).join(' ')
}

const divisor = (value: bigint): bigint => (value === 0n ? fail('division by zero') : value)

const ONE = 10n ** 40n

function toDecimal(value: number): bigint {
  const [mantissa = '', exponent] = value.toExponential().split('e')
  const shift = Number(exponent) - (mantissa.split('.')[1]?.length ?? 0)
  const digits = BigInt(mantissa.replace('.', '')) * ONE
  return shift < 0 ? digits / 10n ** BigInt(-shift) : digits * 10n ** BigInt(shift)
}

/** Sprig computes with decimals, so 0.1 + 0.2 is 0.3. */
const decimal = (operate: (a: bigint, b: bigint) => bigint) =>
  define('ff*', (first, others) => others.reduce((a, b) => Number(`${operate(toDecimal(a), toDecimal(b))}e-40`), first))

/** Rounds to 16 decimal places. */
function divide(a: bigint, b: bigint): bigint {
  const doubled = (2n * 10n ** 16n * a) / divisor(b)
  return (doubled - doubled / 2n) * 10n ** 24n
}

const extreme = (sign: bigint) =>
  define('nn*', (first, others) => int64(others.reduce((a, b) => (sign * (b - a) > 0n ? b : a), first)))

export const NUMBER_FUNCTIONS: Functions = {
  not: define('a', value => !isTrue(value)),
  eq: define('aaa*', (a, b, others) => equals(a, b) || others.some(otherValue => equals(a, otherValue))),
  ne: define('aa', (a, b) => !equals(a, b)),
  lt: define('aa', isLess),
  le: define('aa', (a, b) => isLess(a, b) || equals(a, b)),
  gt: define('aa', (a, b) => !isLess(a, b) && !equals(a, b)),
  ge: define('aa', (a, b) => !isLess(a, b)),
  default: define('aa*', (fallback, [value = null]) => (isTrue(value) ? value : fallback)),
  empty: define('a', value => !isTrue(value)),
  coalesce: define('a*', values => values.find(isTrue)),
  all: define('a*', values => values.every(isTrue)),
  any: define('a*', values => values.some(isTrue)),
  ternary: define('aab', (a, b, condition) => (condition ? a : b)),
  required: define('sa', (message, value) => (value === null || value === '' ? fail(message) : value)),
  fail: define('s', fail),
  kindOf: define('a', kindOf),
  kindIs: define('sa', (kind, value) => kindOf(value) === kind),
  typeOf: define('a', typeOf),
  typeIs: define('sa', (type, value) => typeOf(value) === type),
  typeIsLike: define('sa', (type, value) => [type, `*${type}`].includes(typeOf(value))),
  int: define('n', value => value),
  int64: define('n', int64),
  float64: define('f', value => value),
  atoi: define('s', text => (/^[-+]?\d{1,18}$/.test(text) ? BigInt(text) : isUnknown(text) ? text : 0n)),
  add: define('n*', values => int64(values.reduce((a, b) => a + b, 0n))),
  add1: define('n', value => int64(value + 1n)),
  sub: define('nn', (a, b) => int64(a - b)),
  mul: define('nn*', (first, others) => others.reduce((a, b) => int64(a.int64 * b), int64(first))),
  div: define('nn', (a, b) => int64(a / divisor(b))),
  mod: define('nn', (a, b) => int64(a % divisor(b))),
  max: extreme(1n),
  min: extreme(-1n),
  addf: decimal((a, b) => a + b),
  subf: decimal((a, b) => a - b),
  mulf: decimal((a, b) => (a * b) / ONE),
  divf: decimal(divide),
  maxf: define('ff*', (first, others) => Math.max(first, ...others)),
  minf: define('ff*', (first, others) => Math.min(first, ...others)),
  floor: define('f', Math.floor),
  ceil: define('f', Math.ceil),
  round: define('fi', (value, digits) => Math.round(value * 10 ** digits) / 10 ** digits),
  until: define('i', count => listOf(steps(0, count, Math.sign(count)), '[]int')),
  untilStep: define('iii', (start, stop, step) => listOf(steps(start, stop, step), '[]int')),
  seq: define('i*', sequence),
}
