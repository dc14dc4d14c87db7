/** Checks and converts the arguments of functions, as Go's reflection and Sprig's casts do. */
import { parseFloat64, parseYamlInteger } from '../../yaml/number.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { failAsUnsupported, failRendering, spendCharacters, spendSteps } from '../model/failure.ts'
import { deriveTraced, isTraced, type Traced } from '../model/trace.ts'
import { type Dict, goTypeOf, integerOfValue, isDict, isList, type List, type Value } from '../model/value.ts'

/** undefined is Go's "no value". Unlike nil, it allows any field access, and is accepted as an empty map. */
export type Result = Value | Traced | undefined

export const toPlainValue = (result: Result): Value => (isTraced(result) ? result.text : (result ?? null))

/** Checks whether a value is unknown until installation. Random numbers are also represented as placeholder strings. */
export const isUnknownValue = (value: Value): boolean => typeof value === 'string' && hasPlaceholder(value)

/** For functions whose result cannot be a placeholder. */
export const requireKnown = <T extends Value>(value: T): T =>
  isUnknownValue(value) ? failAsUnsupported('computing with a random value or the time') : value

function toFloat(value: Value): number {
  if (typeof value === 'string') return parseFloat64(value) ?? 0
  return typeof value === 'number' || typeof value === 'boolean' ? Number(value) : Number(integerOfValue(value) ?? 0)
}

function toInteger(value: Value): bigint {
  if (typeof value === 'string') return parseYamlInteger(value.replace(/\.0+$/, '')) ?? 0n
  const float = toFloat(value)
  return integerOfValue(value) ?? (Number.isFinite(float) ? BigInt(Math.trunc(float)) : 0n)
}

const wrongType = (expected: string, value: Value, name: string): never =>
  failRendering(
    `wrong type for an argument of ${name}: expected ${expected}, got ${value === null ? 'nil' : goTypeOf(requireKnown(value))}`,
  )

/** The letters of a signature. */
const PARAMETERS = {
  /** any */
  a: (value: Value) => value,
  /** any, with its source */
  r: (_: Value, __: string, result: Result) => result,
  s: (value: Value, name: string) => (typeof value === 'string' ? value : wrongType('string', value, name)),
  b: (value: Value, name: string) => (typeof value === 'boolean' ? value : wrongType('bool', value, name)),
  i: (value: Value, name: string) => (typeof value === 'bigint' ? Number(value) : wrongType('int', value, name)),
  l: (value: Value, name: string): List => (isList(value) ? value : wrongType('a list', value, name)),
  d: (value: Value, name: string, result: Result): Dict => {
    if (isDict(value)) return value
    return result === undefined ? new Map() : wrongType('a map', value, name)
  },
  /** any, cast to int64 */
  n: toInteger,
  /** any, cast to float64 */
  f: toFloat,
}

type Letter = keyof typeof PARAMETERS
type Argument<L> = L extends Letter ? ReturnType<(typeof PARAMETERS)[L]> : never
type Arguments<S> = S extends `${infer L}${infer Rest}`
  ? Rest extends '*'
    ? [Argument<L>[]]
    : [Argument<L>, ...Arguments<Rest>]
  : []

export interface TemplateFunction {
  /** A letter for each parameter. "*" makes a list of the last one, for any number of arguments. */
  signature: string
  run(...args: unknown[]): Result
}

export type Functions = Readonly<Record<string, TemplateFunction>>

export const defineFunction = <S extends string>(
  signature: S,
  run: (...args: Arguments<S>) => Result,
): TemplateFunction => ({
  signature,
  run: run as TemplateFunction['run'],
})

function spendSize(value: Result): void {
  if (typeof value === 'string') spendCharacters(value.length)
  else if (isList(value)) spendSteps(value.length / 4)
}

/**
 * Calls a template function: checks and converts its arguments, charges the budget, and carries source locations over
 * to a string result.
 */
export function invokeFunction(name: string, { signature, run }: TemplateFunction, rawArgs: readonly Result[]): Result {
  // A signature has one letter of `PARAMETERS` per parameter: "sa*" is a string, and then any number of values.
  const isVariadic = signature.endsWith('*')
  const fixedCount = isVariadic ? signature.length - 2 : signature.length
  if (isVariadic ? rawArgs.length < fixedCount : rawArgs.length !== fixedCount)
    failRendering(
      `wrong number of arguments for ${name}: expected ${isVariadic ? 'at least ' : ''}${fixedCount}, got ${rawArgs.length}`,
    )
  // "n" and "f" are numbers. Arithmetic on an unknown value, such as a random number, has an unknown result.
  if (/[nf]/.test(signature) && rawArgs.map(toPlainValue).some(isUnknownValue)) return PLACEHOLDER
  const args = rawArgs.map((arg, i) => {
    const value = toPlainValue(arg)
    spendSize(value)
    return PARAMETERS[signature[Math.min(i, fixedCount)] as Letter](value, name, arg)
  })
  const result = isVariadic ? run(...args.slice(0, fixedCount), args.slice(fixedCount)) : run(...args)
  spendSize(result)
  if (typeof result !== 'string' || !rawArgs.some(isTraced)) return result
  const inputs = rawArgs.filter(isTraced)
  return inputs.find(({ text }) => text === result) ?? deriveTraced(result, inputs)
}
