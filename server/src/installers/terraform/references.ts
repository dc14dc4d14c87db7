/** Resolves the names in a module: variables, locals, other modules and resources. Each is evaluated when it is first read. */

import { RenderError, spendSteps } from '../../helm/model/failure.ts'
import type { ChartFile, Origin } from '../../helm/model/types.ts'
import { attempt } from '../attempt.ts'
import type { Decide } from '../outcomes.ts'
import {
  createInstance,
  type FileScope,
  formatInstanceKey,
  type Instance,
  listInstances,
  readAttribute,
  repetitionOf,
} from './blocks.ts'
import { callFileFunction, type FileAccess } from './file-functions.ts'
import { convertToType } from './hcl/convert.ts'
import type { Block } from './hcl/syntax.ts'
import type { UnknownValue } from './hcl/values.ts'
import { blameFile, createUnknown, deriveUnknown, type HclMap, type HclValue, toText, withTitle } from './hcl/values.ts'
import { isOverrideFile, type Module, type Modules, type PlacedBlock, parseTerraformFile } from './modules.ts'
import { nameIamPrincipal, readResourceMember } from './resource-members.ts'
import { findSyntaxError } from './syntax-errors.ts'

/** One evaluation of a root module. */
export interface Run extends FileAccess {
  modules: Modules
  origins: WeakMap<HclMap, Origin>
  /** Set while the branches of unknown conditions are tried one by one. */
  decide: Decide | undefined
  /** Counts the unknown conditions that were met, so that a value which depends on one is not reused in another branch. */
  forks: number
}

/** One instance of a module. */
export interface ModuleCall {
  run: Run
  module: Module
  /** "module.web[a].", or "" for the root. */
  address: string
  /** The value of path.module. */
  path: string
  /** Returns undefined if the caller does not set a variable. */
  readArgument(name: string): HclValue | undefined
  cache: Map<
    string,
    { value: HclValue; decide: Decide | undefined; hasForked: boolean; paths: ReadonlySet<string> } | 'running'
  >
}

/** Lists the blocks of a type in the files that have `word`. A file that cannot be parsed has none. */
const listBlocks = ({ run, module }: ModuleCall, type: string, word: string): PlacedBlock[] =>
  module.files.flatMap(file => {
    spendSteps(1 + file.text().length / 1000)
    if (!file.text().includes(word) || !file.text().includes(type)) return []
    const blocks = parseTerraformFile(file, run.parser)?.blocks ?? []
    return blocks.filter(block => block.type === type).map(block => ({ block, file }))
  })

/** Lists the override files that can change a block. They can be JSON, so only their words count. */
export const listOverrides = ({ module }: ModuleCall, ...words: string[]): ChartFile[] =>
  module.files.filter(
    file =>
      isOverrideFile(file) &&
      words.every(word =>
        file
          .text()
          .split(/[^\w-]+/)
          .includes(word),
      ),
  )

/** A block that an override file changes counts as missing, which makes it unknown. */
function findBlock(call: ModuleCall, type: string, ...labels: string[]): PlacedBlock | undefined {
  const blocks = listBlocks(call, type, labels.at(-1) ?? '').filter(({ block }) =>
    labels.every((label, i) => block.labels[i] === label),
  )
  return blocks.length === 1 && listOverrides(call, type, ...labels).length === 0 ? blocks[0] : undefined
}

export function createFileScope(call: ModuleCall, file: ChartFile): FileScope {
  const { run } = call
  const scope: FileScope = {
    resolve: name => resolveName(name, call),
    callWithFiles: (name, args) => callFileFunction(name, args, run, scope),
    choose({ title, fingerprint }) {
      run.forks++
      return run.decide?.(fingerprint, { names: [title], fingerprint, origin: undefined })
    },
    place: (map, { start, end }) => run.origins.set(map, { file, start, end }),
    locate: ({ start, end }) => ({ file, start, end }),
    textOf: ({ start, end }) => file.text().slice(start, end),
  }
  return scope
}

/** Returns the paths that `work` reads, without recording them in the run. */
export function collectReads<T>(run: Run, work: () => T): { result: T; paths: ReadonlySet<string> } {
  const outer = run.readPaths
  const paths = new Set<string>()
  run.readPaths = paths
  try {
    return { result: work(), paths }
  } finally {
    run.readPaths = outer
  }
}

export function recordReads({ readPaths }: Run, paths: Iterable<string>): void {
  for (const path of paths) readPaths.add(path)
}

function evaluateOnce({ run, cache }: ModuleCall, key: string, evaluate: () => HclValue): HclValue {
  const known = cache.get(key)
  if (known === 'running')
    return { ...createUnknown(key), cause: { why: 'not-evaluated', message: 'it refers to itself' } }
  if (known && (!known.hasForked || known.decide === run.decide)) {
    run.forks += Number(known.hasForked)
    recordReads(run, known.paths)
    return known.value
  }
  const { forks } = run
  cache.set(key, 'running')
  const { result, paths } = collectReads(run, () => attempt(evaluate))
  recordReads(run, paths)
  const value: HclValue =
    result instanceof RenderError ? { ...createUnknown(key, `${key} fails`), cause: { why: 'not-evaluated' } } : result
  cache.set(key, { value, decide: run.decide, hasForked: run.forks > forks, paths })
  return value
}

/** Returns an object whose members are computed on demand. One that `read` does not find is unknown. */
const createNamespace = (call: ModuleCall, prefix: string, read: (name: string) => HclValue | undefined): HclValue => ({
  ...createUnknown(prefix),
  member: name =>
    evaluateOnce(call, `${prefix}.${name}`, () => {
      const value = read(name)
      return value === undefined ? describeMissing(call, `${prefix}.${name}`, name) : value
    }),
})

/** A name can be defined in a file that is invalid, or in an override file. A diff must then see a change to these files. */
function describeMissing({ module, run }: ModuleCall, title: string, name: string): HclValue {
  const isUnread = (file: ChartFile) => isOverrideFile(file) || !parseTerraformFile(file, run.parser)
  const files = module.files.filter(file => file.text().includes(name))
  const value = deriveUnknown(title, files.some(isUnread) ? files.map(file => file.text()) : [])
  const error = files.map(file => findSyntaxError(file, run.parser)).find(Boolean)
  return error ? blameFile(value, error) : value
}

function resolveName(name: string, call: ModuleCall): HclValue {
  switch (name) {
    case 'var':
      return createNamespace(call, name, member => readVariable(member, call))
    case 'local':
      return createNamespace(call, name, member => readLocal(member, call))
    case 'path':
      return new Map(Object.entries({ module: call.path, root: '.', cwd: '.' }))
    case 'module':
      return createNamespace(call, name, member => readModule(member, call))
    case 'data':
      return createNamespace(call, name, type =>
        createNamespace(call, `data.${type}`, member => readResource(findBlock(call, 'data', type, member), call)),
      )
    default:
      return createNamespace(call, name, member => readResource(findBlock(call, 'resource', name, member), call))
  }
}

function readVariable(name: string, call: ModuleCall): HclValue | undefined {
  const placed = findBlock(call, 'variable', name)
  if (!placed) return undefined
  const { block, file } = placed
  const scope = createFileScope(call, file)
  const argument = call.readArgument(name)
  const needsDefault =
    argument === undefined || (argument === null && readAttribute(block, 'nullable', scope) === false)
  if (needsDefault && !block.attributes.has('default')) return createUnknown(`var.${name}`)
  const value = needsDefault ? readAttribute(block, 'default', scope) : argument
  if (readAttribute(block, 'sensitive', scope) === true)
    return withTitle(deriveUnknown('sensitive', [value]), `var.${name}`)
  const converted = attempt(() => convertToType(value, block.attributes.get('type')?.value, scope))
  return converted instanceof RenderError ? deriveUnknown(`var.${name}`, [value]) : converted
}

function readLocal(name: string, call: ModuleCall): HclValue | undefined {
  const [placed, repeated] = listBlocks(call, 'locals', name).filter(({ block }) => block.attributes.has(name))
  return placed && !repeated ? readAttribute(placed.block, name, createFileScope(call, placed.file)) : undefined
}

/** A block with `count` is a list of its instances, and one with `for_each` is a map. */
function readInstances(
  { block, file }: PlacedBlock,
  call: ModuleCall,
  read: (instance: Instance) => HclValue,
): HclValue {
  const scope = createFileScope(call, file)
  const instances = listInstances(block, scope)
  if (!repetitionOf(block))
    return Array.isArray(instances) && instances.length === 0 ? null : read({ key: undefined, scope })
  if (!Array.isArray(instances)) {
    const member = (key: string) => read(createInstance(block, scope, key, instances))
    return { ...deriveUnknown('instances', [instances, member('0')]), member }
  }
  const values = instances.map(instance => [toText(instance.key ?? ''), read(instance)] as const)
  return repetitionOf(block) === 'for_each' ? new Map(values) : values.map(([, value]) => value)
}

/**
 * Returns a result that only the provider or a remote module knows. It is taken to depend on all arguments of a data source.
 * Of other blocks, only names count, and the arguments that share a word with it, so that a new tag is no change.
 */
function describeResult(
  name: string,
  title: string,
  block: Block,
  { key, scope }: Instance,
  call: ModuleCall,
): UnknownValue {
  const words = name.split('_').filter(word => word.length > 2)
  const isRelated = (argument: string) =>
    block.type === 'data' || /name|account_id/.test(argument) || words.some(word => argument.includes(word))
  const values = [...block.attributes.keys()].filter(isRelated).map(argument => readAttribute(block, argument, scope))
  const nested = block.type === 'data' ? block.blocks.map(scope.textOf) : []
  return withTitle(deriveUnknown(`${title}.${name}`, [call.address, formatInstanceKey(key), values, nested]), title)
}

function readResource(placed: PlacedBlock | undefined, call: ModuleCall): HclValue | undefined {
  if (!placed) return undefined
  const { block } = placed
  const title = [...(block.type === 'data' ? ['data'] : []), ...block.labels].join('.')
  return readInstances(placed, call, instance => {
    const address = `${title}${formatInstanceKey(instance.key)}`
    const read = (name: string) =>
      readResourceMember(block, name, instance.scope, call.run) ?? {
        ...describeResult(name, title, block, instance, call),
        ...(name === 'arn' && { principal: nameIamPrincipal(block, instance.scope) ?? call.address + address }),
      }
    return {
      ...createUnknown(title, call.address + address),
      member: name => evaluateOnce(call, `${address}.${name}`, () => read(name)),
    }
  })
}

function readModule(name: string, call: ModuleCall): HclValue | undefined {
  const placed = findBlock(call, 'module', name)
  if (!placed) return undefined
  const title = `module.${name}`
  return readInstances(placed, call, instance => {
    const address = `${title}${formatInstanceKey(instance.key)}`
    const callee = callModule(placed, instance, call)
    const read = (output: string) =>
      callee ? readOutput(output, callee) : describeResult(output, title, placed.block, instance, call)
    return {
      ...createUnknown(title, call.address + address),
      member: output => evaluateOnce(call, `${address}.${output}`, () => read(output)),
    }
  })
}

function readOutput(name: string, call: ModuleCall): HclValue {
  const placed = findBlock(call, 'output', name)
  if (!placed) return describeMissing(call, `the output ${name}`, name)
  const scope = createFileScope(call, placed.file)
  const value = readAttribute(placed.block, 'value', scope)
  return readAttribute(placed.block, 'sensitive', scope) === true ? deriveUnknown(`the output ${name}`, [value]) : value
}

export function readLocalSource({ attributes }: Block): string | undefined {
  const source = attributes.get('source')?.value
  return source?.type === 'literal' && /^\.\.?(?:\/|$)/.test(String(source.value)) ? String(source.value) : undefined
}

/** Returns undefined for a remote module. */
export function callModule(
  { block }: PlacedBlock,
  { key, scope }: Instance,
  caller: ModuleCall,
): ModuleCall | undefined {
  const { run, module: parent } = caller
  const source = readLocalSource(block)
  if (source === undefined) return undefined
  const module = run.modules.byFolder.get(run.lookup.join(parent.folder, source))
  spendSteps(100 + caller.address.length)
  return (
    module && {
      run,
      module,
      address: `${caller.address}module.${block.labels[0]}${formatInstanceKey(key)}.`,
      path: run.lookup.join(caller.path, source) || '.',
      readArgument: name => (block.attributes.has(name) ? readAttribute(block, name, scope) : undefined),
      cache: new Map(),
    }
  )
}
