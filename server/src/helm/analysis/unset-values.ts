/**
 * Finds the unset values that each template reads. A template can only be affected by a `required` value or a missing
 * dependency if it reads one of their values. Values are compared by their last key, because functions such as `deepCopy` and
 * `dict` hide their paths.
 */

import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { LoadedChart } from '../load/load.ts'
import { readListValue } from '../load/metadata.ts'
import { attemptWithBudget, createRenderBudget, RenderError } from '../model/failure.ts'
import type { Release } from '../model/types.ts'
import { type Dict, isDict, isTruthy, type Value } from '../model/value.ts'
import {
  collectDefinitions,
  type Definitions,
  listMissingDependencies,
  type Plan,
  type PlannedTemplate,
  planRendering,
  runTemplate,
} from '../render/plan.ts'
import { findMisspelledKey } from '../template/misspelled-key.ts'
import { followKeys } from './key-flow.ts'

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
  /** The keys of the unset values that have led to `required` or `fail`. */
  required: Set<string>
  /** The keys of the unset values that are used in another way than by printing them through `required`. */
  used: Set<string>
  /** True if it reads a missing dependency, calls `fail`, or prints a required value as more than a scalar. */
  hasUnknownOutput: boolean
}

const NOT_TRACED: UnsetValues = { keys: new Set(), readsUnknown: true, findMeantKey: () => undefined }

/**
 * Returns a lookup by the text of a template. It runs all templates of a release again, so call it only if a template has a problem.
 */
export function traceUnsetValues(chart: LoadedChart, release: Release): (template: string) => UnsetValues {
  const budget = createRenderBudget()
  const inputs = attemptWithBudget(budget, () => {
    const plan = planRendering(chart, release)
    return { plan, definitions: collectDefinitions(plan) }
  })
  if (inputs instanceof RenderError) return () => NOT_TRACED
  const { plan, definitions } = inputs
  const suppliesKey = createDependencyTest(plan)
  // A subchart with several aliases runs each of its templates several times.
  const readsByText = new Map<string, TemplateReads>()
  for (const template of plan.templates) {
    const reads = readsByText.get(template.file.text()) ?? createReads()
    readsByText.set(template.file.text(), reads)
    attemptWithBudget(budget, () => recordReads(template, definitions, suppliesKey, reads))
  }
  const required = new Set([...readsByText.values()].flatMap(reads => [...reads.required]))
  return template => {
    const reads = readsByText.get(template)
    return reads && budget.steps >= 0 ? toUnsetValues(reads, required) : NOT_TRACED
  }
}

const createReads = (): TemplateReads => ({
  unset: new Map(),
  required: new Set(),
  used: new Set(),
  hasUnknownOutput: false,
})

const toUnsetValues = (
  { unset, used, hasUnknownOutput }: TemplateReads,
  required: ReadonlySet<string>,
): UnsetValues => ({
  keys: new Set(unset.keys()),
  readsUnknown: hasUnknownOutput || [...used].some(key => required.has(key)),
  findMeantKey: key => findMeantKey(key, unset.get(key)),
})

type KeyTest = (dict: Dict, key: string) => boolean

/** A dependency supplies the values under its name. With `import-values`, it can supply any value that is not there. */
function createDependencyTest(plan: Plan): KeyTest {
  const names = new Set(plan.instances.flatMap(listMissingDependencies).map(([name]) => name))
  const exportsValues = plan.instances.some(({ dependencies }) =>
    dependencies.some(({ key, fields }) => names.has(key) && readListValue(fields, 'import-values').length > 0),
  )
  return (dict, key) => names.has(key) || (exportsValues && !isTruthy(dict.get(key)?.value ?? null))
}

/** A placeholder that follows no key in its line. The real value may be a mapping or a list there. */
const PLACEHOLDER_AS_STRUCTURE = new RegExp(`^(?![ -]*[\\w./-]+: ).*${PLACEHOLDER}`, 'm')

function recordReads(template: PlannedTemplate, definitions: Definitions, suppliesKey: KeyTest, reads: TemplateReads) {
  const flow = followKeys(key => reads.used.add(key))
  function onRead(dict: Dict, key: string): void {
    reads.hasUnknownOutput ||= suppliesKey(dict, key)
    if (isTruthy(dict.get(key)?.value ?? null)) return
    reads.unset.set(key, dict)
    flow.onUnsetRead(key)
  }
  function onCall(name: string, [dict, key]: readonly Value[]): void {
    if (name === 'hasKey' && isDict(dict) && typeof key === 'string') onRead(dict, key)
    reads.hasUnknownOutput ||= name === 'fail'
  }
  function onStop(): void {
    for (const key of flow.onStop()) reads.required.add(key)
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
