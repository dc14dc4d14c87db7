/** The template functions of helmfile that read no files (pkg/tmpl), and Sprig's with the rules for unknown arguments. */

import { FUNCTIONS } from '../../helm/functions/index.ts'
import {
  defineFunction,
  type Functions,
  invokeFunction,
  isUnknownValue,
  type Result,
  type TemplateFunction,
  toPlainValue,
} from '../../helm/functions/signature.ts'
import { failRendering, RenderError } from '../../helm/model/failure.ts'
import { toSprigString } from '../../helm/model/format.ts'
import { toYaml } from '../../helm/model/to-yaml.ts'
import { createTraced, isTraced, NOWHERE } from '../../helm/model/trace.ts'
import { isDict, isTruthy, type Value } from '../../helm/model/value.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { attempt } from '../attempt.ts'
import {
  dropSources,
  isWhollyUnknown,
  listVariables,
  markDefault,
  markSource,
  UNKNOWN_VARIABLE,
} from './unknown-values.ts'
import { readDocuments } from './yaml-values.ts'

const toSet = (names: string): ReadonlySet<string> => new Set(names.split(' '))

/** These only move their arguments, or fail if a map is unknown. Any other result is unknown if an argument is. */
const KEEPS_PLACEHOLDERS = toSet(
  'print printf println quote squote cat indent nindent trim toString toJson toRawJson toPrettyJson list tuple dict ' +
    'append push prepend set unset merge mergeOverwrite mustMerge mustMergeOverwrite coalesce',
)

/** These compare the items of their arguments. */
const COMPARES_ITEMS = /^(?:must)?(?:has|without|uniq|compact|deepEqual|sortAlpha)$/i

function guardUnknownArguments(name: string, original: TemplateFunction): TemplateFunction {
  if (KEEPS_PLACEHOLDERS.has(name)) return original
  const isUnknown = COMPARES_ITEMS.test(name) ? (value: Value) => hasPlaceholder(toSprigString(value)) : isUnknownValue
  return defineFunction('r*', args =>
    args.some(arg => isUnknown(toPlainValue(arg))) ? PLACEHOLDER : invokeFunction(name, original, args),
  )
}

/** These return an unknown argument, although the result also depends on the others. */
const PICKS_ARGUMENT = toSet('default coalesce or')

/** Gives each new unknown result its source. An error that an unknown argument causes is not the template's fault. */
export const withSources = (name: string, original: TemplateFunction): TemplateFunction =>
  defineFunction('r*', args => {
    const result = attempt(() => invokeFunction(name, original, args))
    if (result instanceof RenderError) {
      const isOurs = !result.origin && !isAbort(result) && args.map(toPlainValue).some(isWhollyUnknown)
      throw isOurs ? new RenderError(`an argument of ${name} is unknown`, 'unsupported') : result
    }
    const value = toPlainValue(result)
    if (typeof value !== 'string' || !hasPlaceholder(value)) return result
    const isNew = value === PLACEHOLDER || value === UNKNOWN_VARIABLE
    return isNew || (PICKS_ARGUMENT.has(name) && !/[^\ue000-\ue17f]/.test(value))
      ? markSource(name, args.map(toPlainValue), value)
      : result
  })

/** Follows keys into maps. The result is undefined if a key is missing. */
export function followKeys(root: Value, keys: readonly string[]): Value | undefined {
  let value: Value | undefined = root
  for (const key of keys) {
    if (isUnknownValue(key) || isWhollyUnknown(value)) return PLACEHOLDER
    if (value === undefined) return undefined
    if (!isDict(value)) failRendering('a value is not a map')
    value = value.get(key)?.value
  }
  return value
}

const followPath = (root: Value, path: string) => followKeys(root, path.split('.').filter(Boolean))

/** `get PATH [DEFAULT] MAP` */
function get(path: string, args: readonly Value[]): Value {
  const value = followPath(args.at(-1) ?? null, path)
  if (value !== undefined) return value
  return args.length > 1 ? (args[0] ?? null) : failRendering('a key is missing')
}

export function applyDefault(
  fallback: Value,
  [value = null]: readonly Value[],
  readDefault: (variable: string, fallback: string) => string,
): Value {
  if (typeof value === 'string' && dropSources(value) === UNKNOWN_VARIABLE)
    return markDefault(readDefault(listVariables(value)[0]?.slice(1) ?? '', toSprigString(fallback)))
  return isTruthy(value) ? value : fallback
}

function fromYaml(input: Result): Value {
  const text = toSprigString(toPlainValue(input))
  const [value] = readDocuments(text, isTraced(input) ? input : NOWHERE)
  return value ?? new Map()
}

/** Unlike Helm's toYaml, it keeps the last line break. */
function printYaml(value: Value): Result {
  const printed = toYaml(value)
  return createTraced(`${printed.text}\n`, printed)
}

/** The helmfile itself stops, so nothing is installed in this outcome. */
function abort(): never {
  throw new RenderError('the template stops', 'failure', undefined, { mistake: undefined })
}

export const isAbort = ({ kind, mistake }: RenderError): boolean => kind === 'failure' && mistake === undefined

const unknown = defineFunction('a*', () => PLACEHOLDER)

export const PURE_FUNCTIONS: Functions = {
  ...Object.fromEntries(
    [...FUNCTIONS].flatMap(([name, run]) => (run ? [[name, guardUnknownArguments(name, run)]] : [])),
  ),
  ...Object.fromEntries(
    [...toSet('requiredEnv expandenv exec envExec fetchSecretValue getHostByName')].map(name => [name, unknown]),
  ),
  env: defineFunction('a', () => UNKNOWN_VARIABLE),
  // References are already placeholders after parsing.
  expandSecretRefs: defineFunction('a', value => value),
  // The engine evaluates `or`. This gets its result last, after a description of its arguments.
  or: defineFunction('r*', args => args.at(-1)),
  ternary: defineFunction('aaa', (a, b, condition) => {
    if (isUnknownValue(condition)) return PLACEHOLDER
    return isTruthy(condition) ? a : b
  }),
  get: defineFunction('sa*', get),
  getOrNil: defineFunction('sa', (path, root) => followPath(root, path) ?? null),
  sprigGet: guardUnknownArguments('get', FUNCTIONS.get('get') ?? unknown),
  toYaml: defineFunction('a', printYaml),
  fromYaml: defineFunction('r', fromYaml),
  required: defineFunction('sa', (_, value) => (value === null || value === '' ? abort() : value)),
  fail: defineFunction('a', abort),
}
