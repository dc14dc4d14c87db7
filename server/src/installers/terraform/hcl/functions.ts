/** Calls Terraform's functions and operators. What a function cannot compute is unknown, and never empty. */

import { failRendering, RenderError, spendSteps } from '../../../helm/model/failure.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../../yaml/placeholder.ts'
import { attempt } from '../../attempt.ts'
import { COLLECTION_FUNCTIONS, SHALLOW_FUNCTIONS } from './collection-functions.ts'
import { addTags, withTaggedParts } from './parts.ts'
import { type HclFunction, PATTERN_FUNCTIONS, TEXT_FUNCTIONS } from './text-functions.ts'
import { unifyItems } from './unify.ts'
import {
  deriveUnknown,
  findUnknown,
  fingerprintOf,
  type HclList,
  type HclValue,
  isCollectionValue,
  isHclList,
  isHclMap,
  isUnknown,
  normalizeText,
  requireBinaryNumber,
  toBoolean,
  toNumber,
  toText,
  type UnknownValue,
} from './values.ts'

const ofNumbers =
  (work: (...numbers: number[]) => number | boolean): HclFunction =>
  args => {
    const result = work(...args.map(toNumber))
    return typeof result === 'boolean' || (Number.isFinite(result) && !Object.is(result, -0))
      ? result
      : requireBinaryNumber(result)
  }

const calculate = (work: (a: number, b: number) => number): HclFunction =>
  ofNumbers((a, b) => requireBinaryNumber(work(requireBinaryNumber(a), requireBinaryNumber(b))))

const NUMBER_FUNCTIONS: Readonly<Record<string, HclFunction>> = {
  '+': calculate((a, b) => a + b),
  '-': calculate((a, b) => a - b),
  '*': calculate((a, b) => a * b),
  '/': calculate((a, b) => a / b),
  '%': calculate((a, b) => a % b),
  'unary -': ofNumbers(a => -a),
  '<': ofNumbers((a, b) => a < b),
  '<=': ofNumbers((a, b) => a <= b),
  '>': ofNumbers((a, b) => a > b),
  '>=': ofNumbers((a, b) => a >= b),
  '!': ([value]) => !toBoolean(value),
  abs: ofNumbers(Math.abs),
  ceil: ofNumbers(Math.ceil),
  floor: ofNumbers(Math.floor),
  max: ofNumbers(Math.max),
  min: ofNumbers(Math.min),
  tobool: ([value]) => (value === null ? null : toBoolean(value)),
  tonumber: ([value]) => (value === null ? null : toNumber(value)),
}

/** Whether a value is certainly neither null nor "". */
const isFilled = (value: HclValue): boolean =>
  isUnknown(value) ? /[^\s\ue000]/.test(toText(value)) : value !== null && value !== ''

/** Equal collections also need equal types, which are not tracked: tolist(["a"]) == ["a"] is false. */
function isEqual([a = null, b = null]: HclList): HclValue {
  if (isFilled(a) !== isFilled(b) && !isUnknown(isFilled(a) ? b : a)) return false
  const isSame = fingerprintOf(a) === fingerprintOf(b)
  return findUnknown([a, b]) || (isSame && isCollectionValue(a)) ? deriveUnknown('==', [a, b]) : isSame
}

/** One known operand can decide the result. */
const shortCircuit =
  (deciding: boolean): HclFunction =>
  args => {
    // An operand with an unknown part can fail, and the other operand then hides that error.
    const known = args.filter(arg => arg !== null && !findUnknown(arg)).map(toBoolean)
    if (args.includes(null)) return deriveUnknown(deciding ? '||' : '&&', args)
    if (known.includes(deciding)) return deciding
    return findUnknown(args) ? deriveUnknown(deciding ? '||' : '&&', args) : !deciding
  }

function coalesce(args: HclList): HclValue {
  const first = unifyItems(args).find(arg => arg !== null && arg !== '') ?? failRendering('all arguments are empty')
  return isFilled(first) ? first : deriveUnknown('coalesce', args)
}

/** These decide by themselves what an unknown argument means. */
const LENIENT_FUNCTIONS: Readonly<Record<string, HclFunction>> = {
  '==': isEqual,
  '!=': args => callFunction('!', [isEqual(args)]),
  '&&': shortCircuit(false),
  '||': shortCircuit(true),
  coalesce,
  nonsensitive: ([value = null]) => value,
  sensitive: args => deriveUnknown('a sensitive value', args),
}

/** Turns the strings with placeholders back into unknown values. */
export function withUnknownParts(value: HclValue, source: UnknownValue): HclValue {
  spendSteps(1)
  if (typeof value === 'string') return hasPlaceholder(value) ? { ...source, pattern: value, parts: undefined } : value
  // Each part needs its own fingerprint, or two conditions would count as the same. A whole scalar can have any type.
  const convertPart = (item: HclValue, key: HclValue) => {
    const part = deriveUnknown('part', [source, key])
    return item === PLACEHOLDER ? part : withUnknownParts(item, part)
  }
  if (isHclList(value)) return value.map(convertPart)
  if (!isHclMap(value)) return value
  if (value.keys().some(hasPlaceholder)) return source
  return new Map([...value].map(([key, item]) => [key, convertPart(item, key)]))
}

function callWithPatterns(name: string, work: HclFunction, args: HclList): HclValue {
  if (!findUnknown(args)) return work(args)
  const unknown = deriveUnknown(name, args)
  const result = attempt(() => work(args))
  // A string that is wholly unknown can be decoded to anything, and can be a format with any verbs.
  const isOpen =
    result instanceof RenderError || result === PLACEHOLDER || (isUnknown(args[0]) && /^format|encode$/.test(name))
  if (isOpen) return unknown
  const value = withUnknownParts(result, unknown)
  // The verbs of a format change its arguments, so there the text around them counts.
  if (name === 'format') return value
  const sources: UnknownValue[] = []
  const operation = name === 'indent' ? name + fingerprintOf(args[0] ?? null) : name
  const tagged = attempt(() => work(args.map(arg => addTags(arg, operation, sources))))
  return tagged instanceof RenderError ? value : withTaggedParts(value, tagged, sources)
}

const findIn = (table: Readonly<Record<string, HclFunction>>, name: string): HclFunction | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined

function dispatch(name: string, args: HclList): HclValue | undefined {
  const withPatterns = findIn(PATTERN_FUNCTIONS, name)
  if (withPatterns) return callWithPatterns(name, withPatterns, args)
  const lenient = findIn(LENIENT_FUNCTIONS, name)
  if (lenient) return lenient(args)
  // The default of lookup is only passed on.
  if (args.some((arg, i) => isUnknown(arg) && !(name === 'lookup' && i === 2))) return undefined
  const strict = findIn(NUMBER_FUNCTIONS, name) ?? findIn(TEXT_FUNCTIONS, name) ?? findIn(COLLECTION_FUNCTIONS, name)
  if (strict) return findUnknown(args) ? undefined : strict(args)
  return findIn(SHALLOW_FUNCTIONS, name)?.(args)
}

/** Throws if Terraform fails too. */
export function callFunction(name: string, args: HclList): HclValue {
  const result = orUnknown(name, args, () => dispatch(name, args))
  return typeof result === 'string' ? normalizeText(result) : result
}

/** The result is unknown if `work` returns undefined, or meets something that is not supported. */
export function orUnknown(name: string, args: HclList, work: () => HclValue | undefined): HclValue {
  const result = attempt(work)
  if (result instanceof RenderError && result.kind !== 'unsupported') throw result
  return result instanceof RenderError || result === undefined ? deriveUnknown(name, args) : result
}
