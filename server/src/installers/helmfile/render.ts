/** Runs the templates of a helmfile, with the functions that need its files or its state. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize } from '../../base/memoize.ts'
import { defineFunction, type Functions, type Result, toPlainValue } from '../../helm/functions/signature.ts'
import { copyDictLazily } from '../../helm/model/copy.ts'
import { failAtLimit, failRendering, spendSteps } from '../../helm/model/failure.ts'
import { toSprigString } from '../../helm/model/format.ts'
import { createTraced, isTraced, NOWHERE, sourceOfChartFile, type Traced } from '../../helm/model/trace.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { createDict, createList, createStringList, type Dict, isDict, type Value } from '../../helm/model/value.ts'
import { executeTemplate, type Template } from '../../helm/template/execute.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { folderOf, type Lookup, nameOf } from '../lookup.ts'
import type { Decide } from '../outcomes.ts'
import { type CompiledTemplate, compileTemplate, FUNCTION_PREFIX } from './compile.ts'
import { applyDefault, followKeys, PURE_FUNCTIONS, withSources } from './functions.ts'
import type { PassedFlags } from './passed-flags.ts'
import { isWhollyUnknown, listVariables, markSource } from './unknown-values.ts'
import { locateItem, parseOnce, textOf } from './yaml-values.ts'

/** The context in which a template runs. */
export interface Scope {
  lookup: Lookup
  environment: string
  /** The commands that install this environment. */
  commands: readonly PassedFlags[]
  /** Collects the files that were read. */
  inputs: Set<ChartFile>
  /** Those of them that all releases depend on, or else the one whose values are being read. */
  decidingInputs: Set<ChartFile>
  decide: Decide
  /** Relative paths start here. */
  folder: string
  /** Some state values could not be read, so a missing key is unknown and not an error. */
  hasUnknownValues: boolean
}

interface Run extends Scope {
  definitions: ReadonlyMap<string, Template>
  depth: number
}

export function addInput({ inputs, decidingInputs }: Scope, file: ChartFile): void {
  inputs.add(file)
  decidingInputs.add(file)
}

export function readInput(scope: Scope, file: ChartFile): string {
  addInput(scope, file)
  return file.unreadReason === undefined ? file.text() : failRendering('the file is not read')
}

const compileFile = parseOnce(compileTemplate)

/** helmfile loads the definitions of the files _*.tpl in the folder. */
function findDefinition(run: Run, name: string): Template | undefined {
  const local = run.definitions.get(name)
  if (local) return local
  const helpers = run.lookup.expand(run.lookup.join(run.folder, '_*.tpl'))
  for (const file of helpers) readInput(run, file)
  return helpers.map(file => compileFile(file).definitions.get(name)).findLast(Boolean)
}

/** Follows keys as far as they lead. */
const peek = (receiver: Value, keys: readonly string[]): Value =>
  keys.reduce((value, key) => (isDict(value) ? (value.get(key)?.value ?? null) : value), receiver)

function readField({ hasUnknownValues }: Run, receiver: Value, keys: readonly string[]): Value {
  const value = followKeys(receiver, keys)
  if (value === PLACEHOLDER) return markSource('.', [peek(receiver, keys), ...keys])
  if (value !== undefined) return value
  const isTopLevelTypo = isDict(receiver) && receiver.isStruct && !receiver.has(keys[0] ?? '')
  return hasUnknownValues && !isTopLevelTypo
    ? markSource('.', keys)
    : failRendering(`the key .${keys.join('.')} is missing`)
}

function readFile(run: Run, path: string): Result {
  const file = run.lookup.fileAt(run.lookup.join(run.folder, path))
  if (!file || file.unreadReason !== undefined) return PLACEHOLDER
  return createTraced(readInput(run, file), sourceOfChartFile(file))
}

function tpl(run: Run, input: Result, dot: Result): Result {
  const text = toSprigString(toPlainValue(input))
  spendSteps(text.length / 4)
  const template = compileTemplate(text, isTraced(input) ? input : NOWHERE, text)
  return execute({ ...run, definitions: new Map([...run.definitions, ...template.definitions]) }, template, dot)
}

/** What the commands pass for a variable replaces its default. It is unknown if they disagree. */
function readDefault(run: Run, variable: string, fallback: string): string {
  const values = run.commands.flatMap(({ file, variables = [] }) => {
    if (variables.some(each => each.has(variable))) addInput(run, file)
    return variables.map(each => each.get(variable) ?? fallback)
  })
  return new Set(values).size > 1 ? PLACEHOLDER : (values[0] ?? fallback)
}

function createFunctions(run: Run): Functions {
  const { lookup, folder, decide } = run
  const withPath = (read: (path: string, written: string) => Result) =>
    defineFunction('s', path => (hasPlaceholder(path) ? PLACEHOLDER : read(lookup.join(folder, path), path)))
  // A path outside of the repository can exist on the machine that runs helmfile.
  const exists = (test: (path: string) => boolean) =>
    withPath((path, written) => test(path) || (/^[/~]/.test(written) && PLACEHOLDER))
  const branch = (whenTrue: (unknown: string) => Value, whenFalse: Value) =>
    defineFunction('lr', ([site], result) => {
      const value = toPlainValue(result)
      if (typeof value !== 'string' || !isWhollyUnknown(value)) return result
      const condition = { names: listVariables(value), fingerprint: value, origin: locateItem(site) }
      return decide(textOf(site), condition) ? whenTrue(markSource('if', [value])) : whenFalse
    })
  return {
    '.': defineFunction('as*', (receiver, keys) => readField(run, receiver, keys)),
    peek: defineFunction('as*', (receiver, keys) => createList([peek(receiver, keys), ...keys])),
    if: branch(unknown => unknown, ''),
    and: branch(unknown => unknown, false),
    range: branch(unknown => createDict({ [markSource('key', [unknown])]: unknown }), null),
    default: defineFunction('aa*', (fallback, args) =>
      applyDefault(fallback, args, (...read) => readDefault(run, ...read)),
    ),
    readFile: withPath((_, written) => readFile(run, written)),
    isFile: exists(path => lookup.fileAt(path) !== undefined),
    isDir: exists(path => lookup.isFolder(path)),
    readDir: withPath((path, written) =>
      createStringList(lookup.expand(lookup.join(path, '*')).map(file => lookup.join(written, nameOf(file.path)))),
    ),
    tpl: defineFunction('rr', (text, dot) => tpl(run, text, dot)),
    include: defineFunction('sr', (name, dot) =>
      execute(run, findDefinition(run, name) ?? failRendering('a template is not defined'), dot),
    ),
  }
}

function execute(caller: Run, template: Template, dot: Result): Traced {
  const run = { ...caller, depth: caller.depth + 1 }
  if (run.depth > INPUT_LIMITS.helmfile.depth)
    failAtLimit(`templates are nested more than ${INPUT_LIMITS.helmfile.depth} times`)
  spendSteps(20)
  const find = (name: string) => findDefinition(run, name)
  const tables = [createFunctions(run), PURE_FUNCTIONS]
  // A complete table for each template would cost more than most templates do.
  const findFunction = memoize((name: string) => {
    const definition = tables.find(table => Object.hasOwn(table, name))?.[name]
    return definition && !/^(?:\.|peek|if|and|range)$/.test(name) ? withSources(name, definition) : definition
  })
  const functions = { get: (prefixed: string) => findFunction(withoutPrefix(prefixed)) }
  return executeTemplate(template, dot, { find, functions, hideValues: withoutPrefix, depth: 0 })
}

const withoutPrefix = (name: string): string => name.replace(FUNCTION_PREFIX, '')

/** The template gets a copy of the data, because it can change maps, and parsed files are shared. */
export const renderTemplate = (scope: Scope, template: CompiledTemplate, data: Dict): Traced =>
  execute({ ...scope, definitions: template.definitions, depth: 0 }, template, copyDictLazily(data))

/** In a values template, relative paths start at its own folder. */
export function renderFile(scope: Scope, file: ChartFile, data: Dict): Traced {
  readInput(scope, file)
  return renderTemplate({ ...scope, folder: folderOf(file.path) }, compileFile(file), data)
}
