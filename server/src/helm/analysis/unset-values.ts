/**
 * Finds the unset values that each template reads. A template can only be affected by a `required` value or a missing
 * dependency if it reads one of their values.
 */

import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { LoadedChart } from '../load/load.ts'
import { readListValue } from '../load/metadata.ts'
import { attemptWithBudget, createRenderBudget, RenderError } from '../model/failure.ts'
import type { Release } from '../model/types.ts'
import { type Dict, isDict, isTruthy, type Value } from '../model/value.ts'
import {
  type Definitions,
  listMissingDependencies,
  type Plan,
  type PlannedTemplate,
  planRendering,
  runTemplate,
} from '../render/plan.ts'
import { findMisspelledKey } from '../template/misspelled-key.ts'
import { followReads, type ValueRead } from './read-flow.ts'

/** What one template has read. A value is unset if it is missing, empty, zero or false. */
export interface UnsetValues {
  /** The last key of each unset value. */
  keys: ReadonlySet<string>
  /** True if its output can change once the required values are set, or the missing dependencies are there. */
  readsUnknown: boolean
  /** Returns the key that is set next to a missing key, and that it is a typo of. */
  findMeantKey(key: string): string | undefined
}

interface TemplateReads {
  /** The map in which each unset value was looked up. */
  unset: Map<string, Dict>
  /** The unset values that have led to `required` or `fail`. */
  required: Set<ValueRead>
  /** The unset values that are used in another way than by printing them through `required`. */
  used: Set<ValueRead>
  /** True if it reads a missing dependency, calls `fail`, or prints a required value as more than a scalar. */
  hasUnknownOutput: boolean
  /** True if the last value that it has looked up does not exist. */
  endsAtAbsentValue?: boolean
  error?: RenderError
}

const NOT_TRACED: UnsetValues = { keys: new Set(), readsUnknown: true, findMeantKey: () => undefined }

/**
 * Returns a lookup by the text of a template. It runs all templates of a release again, so call it only if a template has a problem.
 */
export function traceUnsetValues(chart: LoadedChart, release: Release): (template: string) => UnsetValues {
  const budget = createRenderBudget()
  const inputs = attemptWithBudget(budget, () => {
    const plan = planRendering(chart, release)
    return { plan, definitions: plan.definitions() }
  })
  if (inputs instanceof RenderError) return () => NOT_TRACED
  const { plan, definitions } = inputs
  const knownDicts = collectValueDicts(plan.values)
  const suppliesKey = createDependencyTest(plan, knownDicts)
  // A subchart with several aliases runs each of its templates several times.
  const readsByText = new Map<string, TemplateReads>()
  for (const template of plan.templates) {
    const reads = readsByText.get(template.file.text()) ?? createReads()
    readsByText.set(template.file.text(), reads)
    const result = attemptWithBudget(budget, () => recordReads(template, definitions, suppliesKey, reads))
    if (result instanceof RenderError) reads.error = result
  }
  // A helper of a missing library can add values with `set` or `merge`, which a later template then reads.
  const lacksLibrary = plan.instances.some(instance => listMissingDependencies(instance).length > 0)
  if (lacksLibrary && readsByText.values().some(({ error }) => error?.kind === 'dependency'))
    for (const reads of readsByText.values())
      reads.hasUnknownOutput ||= reads.error !== undefined && reads.endsAtAbsentValue === true
  const required = Map.groupBy(
    [...readsByText.values()].flatMap(reads => [...reads.required]),
    ({ key }) => key,
  )
  const isRequired = ({ dict, key }: ValueRead) =>
    required.get(key)?.some(read => read.dict === dict || !knownDicts.has(read.dict) || !knownDicts.has(dict)) === true
  return template => {
    const reads = readsByText.get(template)
    return reads && budget.steps >= 0 ? toUnsetValues(reads, isRequired) : NOT_TRACED
  }
}

/**
 * Collects the maps of the values. Any other map can be a copy of one, from a function such as `deepCopy`, so its entries are only
 * compared by their keys. Each subchart has its own copy of `global`.
 */
function collectValueDicts(values: Dict): ReadonlySet<Dict> {
  const dicts = new Set([values])
  for (const dict of dicts) for (const [key, { value }] of dict) if (isDict(value) && key !== 'global') dicts.add(value)
  return dicts
}

const createReads = (): TemplateReads => ({
  unset: new Map(),
  required: new Set(),
  used: new Set(),
  hasUnknownOutput: false,
})

const toUnsetValues = (
  { unset, used, hasUnknownOutput }: TemplateReads,
  isRequired: (read: ValueRead) => boolean,
): UnsetValues => ({
  keys: new Set(unset.keys()),
  readsUnknown: hasUnknownOutput || [...used].some(isRequired),
  findMeantKey: key => findMeantKey(key, unset.get(key)),
})

type KeyTest = (dict: Dict, key: string) => boolean

/**
 * Returns a test for an unset value. A dependency supplies the values under its name that its parent does not set. With
 * `import-values`, it can supply any value.
 */
function createDependencyTest(plan: Plan, knownDicts: ReadonlySet<Dict>): KeyTest {
  const names = new Set(plan.instances.flatMap(listMissingDependencies).map(([name]) => name))
  const exportsValues = plan.instances.some(({ dependencies }) =>
    dependencies.some(({ key, fields }) => names.has(key) && readListValue(fields, 'import-values').length > 0),
  )
  const roots = new Set(plan.templates.map(({ scope }) => scope.get('Values')?.value).filter(isDict))
  const subtrees = [...roots].flatMap(root => [...names].map(name => root.get(name)?.value).filter(isDict))
  const dependencyDicts = new Set(subtrees.flatMap(subtree => [...collectValueDicts(subtree)]))
  const isRootOrCopy = (dict: Dict) => roots.has(dict) || !knownDicts.has(dict)
  return (dict, key) =>
    exportsValues || (names.has(key) && isRootOrCopy(dict)) || (dependencyDicts.has(dict) && !dict.has(key))
}

/** .Release, and the map that has it. No value can add a key to them, or one of Helm's objects to another map. */
const isHelmObject = (dict: Dict, key: string): boolean =>
  dict.has('Subcharts') || dict.has('IsUpgrade') || ['Values', 'Release', 'Chart'].includes(key)

/** A placeholder that follows no key in its line. The real value may be a mapping or a list there. */
const PLACEHOLDER_AS_STRUCTURE = new RegExp(`^(?![ -]*[\\w./-]+: ).*${PLACEHOLDER}`, 'm')

function recordReads(template: PlannedTemplate, definitions: Definitions, suppliesKey: KeyTest, reads: TemplateReads) {
  const flow = followReads(read => reads.used.add(read))
  function onRead(dict: Dict, key: string): void {
    reads.endsAtAbsentValue = !dict.has(key) && !isHelmObject(dict, key)
    if (isTruthy(dict.get(key)?.value ?? null) || isHelmObject(dict, key)) return
    reads.hasUnknownOutput ||= suppliesKey(dict, key)
    reads.unset.set(key, dict)
    flow.onUnsetRead({ dict, key })
  }
  function onCall(name: string, args: readonly Value[]): void {
    const [dict, key] = args
    flow.tracer.onCall?.(name, args)
    if (name === 'hasKey' && isDict(dict) && typeof key === 'string') onRead(dict, key)
    reads.hasUnknownOutput ||= name === 'fail'
  }
  function onStop(): void {
    for (const read of flow.onStop()) reads.required.add(read)
  }
  try {
    const { text } = runTemplate(template, definitions, { onRead, onStop, tracer: { ...flow.tracer, onCall } })
    reads.hasUnknownOutput ||= reads.required.size > 0 && PLACEHOLDER_AS_STRUCTURE.test(text)
  } finally {
    flow.onExit()
  }
}

function findMeantKey(key: string, dict: Dict | undefined): string | undefined {
  if (!dict || dict.has(key)) return undefined
  const setKeys = [...dict].flatMap(([name, { value }]) => (isTruthy(value) ? name : []))
  return findMisspelledKey(key, setKeys)
}
