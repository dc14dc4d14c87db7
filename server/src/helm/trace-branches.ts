/** Runs templates and records each branch taken, together with the value changes that could flip it. */

import { distinctBy } from '../base/distinct-by.ts'
import { listOperands } from './call-graph.ts'
import type { LoadedChart } from './load.ts'
import { readTextValue } from './metadata.ts'
import { collectDefinitions, planRendering, runTemplate } from './plan.ts'
import type { Branch, Tracer } from './template/execute.ts'
import type { Control, Statement } from './template/parse.ts'
import type { ChartFile, Release } from './types.ts'
import { type Dict, isDict, isList, isTruthy, type Value } from './value.ts'
import { collectPathPrefixes, escapeSetKey } from './value-paths.ts'

/** An argument of --set. */
export interface Assignment {
  /** "rbac.create" */
  path: string
  text: string
  /** The value is a dummy that only has the right truthiness for a condition, and is not usable in a real release. */
  isMadeUp?: boolean
  /** The values lack the key, so only its use shows whether it is a boolean. */
  isNew?: boolean
}

export interface Decision {
  control: Control
  branch: Branch
  /** The assignments that may select the other branch, the most likely first. */
  alternatives(): Assignment[]
}

export interface BranchTrace {
  reached: ReadonlySet<Statement>
  decisions: readonly Decision[]
  /** The value paths that were read outside of an "if" condition. */
  usedAsValues: ReadonlySet<string>
  /** The opposite of each boolean that an action has read, as for "ternary". */
  togglesOf(action: Statement): Assignment[]
  /** Assignments that enable whole subcharts through their dependency conditions. */
  ofDependencies: readonly Assignment[]
}

interface Read {
  path: string
  value: Value
}

/**
 * Runs `templates` and records the statements reached and the values that each condition read. Throws a RenderError if
 * a template fails.
 */
export function traceBranches(chart: LoadedChart, release: Release, templates: ReadonlySet<ChartFile>): BranchTrace {
  const plan = planRendering(chart, release)
  const [prefixes, definitions] = [collectPathPrefixes(plan.values), collectDefinitions(plan)]
  const reached = new Set<Statement>()
  const decisions: Decision[] = []
  const reads: Read[] = []
  const constants: string[] = []
  const starts = new Map<Statement, { read: number; constant: number }>()

  /** Where the reads of a statement end, without those of what it includes. */
  const ends = new Map<Statement, number>()
  let previous: Statement | undefined

  const usedAsValues = new Set<string>()

  function onRead(dict: Dict, key: string, isCondition: boolean): void {
    if (!prefixes.has(dict)) return
    const path = prefixes.get(dict) + escapeSetKey(key)
    reads.push({ path, value: dict.get(key)?.value ?? null })
    if (!isCondition) usedAsValues.add(path)
  }
  const tracer: Tracer = {
    onStatement(statement) {
      reached.add(statement)
      starts.set(statement, { read: reads.length, constant: constants.length })
      if (previous) ends.set(previous, reads.length)
      previous = statement
    },
    onConstant: text => void constants.push(text),
    onBranch(control, branch) {
      const { read: first, constant } = starts.get(control) ?? { read: 0, constant: 0 }
      const [end, texts] = [reads.length, constants.slice(constant)]
      // A variable, or a field that a helper has stored in the scope, was set from values that were read before.
      const readsOfCondition = () => [
        ...reads.slice(first, end),
        ...(usesVariable(control) || first === end ? reads.slice(0, first).reverse() : []),
      ]
      decisions.push({ control, branch, alternatives: () => alternativesTo(readsOfCondition(), texts) })
    },
  }
  for (const template of plan.templates)
    if (templates.has(template.file)) runTemplate(template, definitions, onRead, tracer)
  const togglesOf = (action: Statement) =>
    alternativesTo(
      reads.slice(starts.get(action)?.read, ends.get(action)).filter(({ value }) => typeof value === 'boolean'),
      [],
    )
  return { reached, decisions, usedAsValues, togglesOf, ofDependencies: conditionsOf(chart, '') }
}

/**
 * Checks whether a condition uses a bare variable or ".", whose value was read earlier. Field accesses are recorded as
 * reads directly.
 */
const usesVariable = (control: Control): boolean =>
  listOperands(control).some(
    operand => (operand.type === 'variable' || operand.type === 'dot') && operand.fields.length === 0,
  )

function conditionsOf({ dependencies, subcharts }: LoadedChart, prefix: string): Assignment[] {
  return dependencies.flatMap(({ name, key, fields }) => {
    const [condition = ''] = readTextValue(fields, 'condition').trim().split(',')
    const subchart = subcharts.find(candidate => candidate.name === name)
    return [
      ...(condition === '' ? [] : [{ path: prefix + condition, text: 'true' }]),
      ...(subchart ? conditionsOf(subchart, `${prefix}${escapeSetKey(key)}.`) : []),
    ]
  })
}

function alternativesTo(reads: readonly Read[], constants: readonly string[]): Assignment[] {
  const words = [...new Set(constants)].filter(text => /^[\w./:-]{1,60}$/.test(text))
  // Skips intermediate maps: reading "a.b" also records a read of "a".
  const leaves = reads.filter(({ path }, i) => !reads[i + 1]?.path.startsWith(`${path}.`))
  return distinctBy(leaves, ({ path }) => path).flatMap(read => assignmentsFor(read, words))
}

/** A dummy string for conditions that only test for a non-empty value. */
export const PLACEHOLDER_VALUE = 'x'

/**
 * Proposes replacements for a value that may flip a condition, based on its type. `words` are the condition's string
 * constants.
 */
function assignmentsFor({ path, value }: Read, words: readonly string[]): Assignment[] {
  const to = (texts: readonly string[]) => texts.map(text => ({ path, text }))
  const madeUp = (text: string, at = path): Assignment => ({ path: at, text, isMadeUp: true })
  if (typeof value === 'boolean') return to([String(!value)])
  if (typeof value === 'string')
    return [...to(words.filter(word => word !== value)), madeUp(value === '' ? PLACEHOLDER_VALUE : '')]
  if (value === null) return [{ path, text: 'true', isNew: true }, ...to(words), madeUp(`{${PLACEHOLDER_VALUE}}`)]
  if (isDict(value))
    return [value.size === 0 ? madeUp(PLACEHOLDER_VALUE, `${path}.${PLACEHOLDER_VALUE}`) : madeUp('null')]
  if (!isList(value)) return [madeUp(isTruthy(value) ? '0' : '1')]
  const withWord = to(words.map(word => `{${word}}`))
  if (value.length > 0) return [...withWord, madeUp('null')]
  return [...withWord, madeUp(`{${PLACEHOLDER_VALUE}}`), madeUp(PLACEHOLDER_VALUE, `${path}[0].name`)]
}
