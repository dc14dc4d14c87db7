/** Checks and converts the arguments of functions, as Go's reflection and Sprig's casts do. */
import { parseFloat64, parseYamlInteger } from '../../yaml/number.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { failAsUnsupported, failRendering, spendCharacters, spendSteps } from '../model/failure.ts'
import { createTraced, deriveTraced, isTraced, NOWHERE, type Traced } from '../model/trace.ts'
import { type Dict, goTypeOf, integerOfValue, isDict, isList, type List, type Value } from '../model/value.ts'

/** undefined is Go's "no value". Unlike nil, it allows any field access, and is accepted as an empty map. */
export type Result = Value | Traced | undefined

export const toPlainValue = (result: Result): Value => (isTraced(result) ? result.text : (result ?? null))

/** Checks whether a value is unknown until the chart is installed. Random numbers are also represented as placeholder strings. */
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
  /** a string, with its source */
  t: (value: Value, name: string, result: Result): Traced => {
    if (isTraced(result)) return result
    return typeof value === 'string' ? createTraced(value, NOWHERE) : wrongType('string', value, name)
  },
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
  parameters: readonly (typeof PARAMETERS)[Letter][]
  /** The last parameter takes any number of arguments, as a list. */
  isVariadic: boolean
  /** Arithmetic on an unknown value, such as a random number, has an unknown result. */
  isArithmetic: boolean
  run(...args: unknown[]): Result
}

export type Functions = Readonly<Record<string, TemplateFunction>>

/** A signature has one letter of `PARAMETERS` per parameter: "sa*" is a string, and then any number of values. */
export const defineFunction = <S extends string, Context = unknown>(
  signature: S,
  run: (this: Context, ...args: Arguments<S>) => Result,
): TemplateFunction => ({
  parameters: Array.from(signature.replace('*', ''), letter => PARAMETERS[letter as Letter]),
  isVariadic: signature.endsWith('*'),
  isArithmetic: /[nf]/.test(signature),
  run: run as TemplateFunction['run'],
})

function spendSize(value: Result): void {
  if (typeof value === 'string') spendCharacters(value.length)
  else if (isList(value)) spendSteps(value.length / 4)
}

/**
 * Calls a template function: checks and converts its arguments, charges the budget, and carries source locations over
 * to a string result. `context` is its `this`.
 */
export function invokeFunction(
  name: string,
  definition: TemplateFunction,
  rawArgs: readonly Result[],
  context?: object,
): Result {
  const { parameters, isVariadic, isArithmetic, run } = definition
  const fixedCount = isVariadic ? parameters.length - 1 : parameters.length
  if (isVariadic ? rawArgs.length < fixedCount : rawArgs.length !== fixedCount)
    failRendering(
      `wrong number of arguments for ${name}: expected ${isVariadic ? 'at least ' : ''}${fixedCount}, got ${rawArgs.length}`,
    )
  if (isArithmetic && rawArgs.map(toPlainValue).some(isUnknownValue)) return PLACEHOLDER
  const args: unknown[] = []
  const rest = isVariadic ? [] : args
  let hasSource = false
  for (let i = 0; i < rawArgs.length; i++) {
    const arg = rawArgs[i]
    const value = toPlainValue(arg)
    hasSource ||= typeof value === 'string' && value !== arg
    spendSize(value)
    const converted = parameters[Math.min(i, fixedCount)]?.(value, name, arg)
    if (i < fixedCount) args.push(converted)
    else rest.push(converted)
  }
  if (isVariadic) args.push(rest)
  const result = run.apply(context, args)
  spendSize(result)
  if (typeof result !== 'string' || !hasSource) return result
  const inputs = rawArgs.filter(isTraced)
  return inputs.find(({ text }) => text === result) ?? deriveTraced(result, inputs)
}
