/** Evaluates a template once for each way that its unknown conditions can go, and compares the results. */

import { distinctBy } from '../base/distinct-by.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { sha256Hex } from '../helm/functions/encodings.ts'
import { toJson } from '../helm/model/format.ts'
import type { Origin } from '../helm/model/types.ts'
import { createList, type Dict, helmValueAt, isDeepEqual, isDict, type Value } from '../helm/model/value.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import type { Unknown } from './plan.ts'

export interface Condition {
  /** The variables that it reads, as they are printed. */
  names: readonly string[]
  /** It changes if anything changes that the condition is computed from. */
  fingerprint: string
  origin: Origin | undefined
}

/** Chooses the outcome of an unknown condition. `site` identifies its place in a template. */
export type Decide = (site: string, condition: Condition) => boolean

export interface Exploration<T> {
  outcomes: T[]
  /** For each outcome, the sites in the order in which it met them. */
  choices: ReadonlyMap<string, boolean>[]
  /** In a loop, one site has several conditions. They are stored by their fingerprints. */
  conditions: ReadonlyMap<string, ReadonlyMap<string, Condition>>
  isComplete: boolean
}

/** In the first outcome, all conditions are true. */
export function exploreOutcomes<T>(evaluate: (decide: Decide) => T): Exploration<T> {
  const outcomes: T[] = []
  const queue = [new Map<string, boolean>()]
  const conditions = new Map<string, Map<string, Condition>>()
  let isComplete = true
  // The loop also visits the choices that it appends.
  for (const choices of queue) {
    const decide: Decide = (site, condition) => {
      conditions.set(site, (conditions.get(site) ?? new Map()).set(condition.fingerprint, condition))
      if (!choices.has(site)) {
        if (queue.length < INPUT_LIMITS.installers.variants) queue.push(new Map(choices).set(site, false))
        else isComplete = false
        choices.set(site, true)
      }
      return choices.get(site) === true
    }
    outcomes.push(evaluate(decide))
  }
  return { outcomes, choices: queue, conditions, isComplete }
}

interface Decision {
  text: string
  conditions: readonly Condition[]
}

/** Builds the tree of decisions that leads to each result, without the conditions whose branches have the same result. */
function decideBetween(
  paths: readonly { steps: readonly (readonly [string, boolean])[]; result: string }[],
  conditions: Exploration<unknown>['conditions'],
): Decision {
  const [first] = paths
  if (!first || paths.every(({ result }) => result === first.result))
    return { text: first?.result ?? '', conditions: [] }
  // All paths share the steps before the first one in which they differ.
  const at = first.steps.findIndex(([, isTrue], i) => paths.some(({ steps }) => steps[i]?.[1] !== isTrue))
  const branch = (isTrue: boolean) =>
    decideBetween(
      paths.filter(({ steps }) => steps[at]?.[1] === isTrue),
      conditions,
    )
  const [ifTrue, ifFalse] = [branch(true), branch(false)]
  if (ifTrue.text === ifFalse.text) return ifTrue
  const ofSite = [...(conditions.get(first.steps[at]?.[0] ?? '')?.values() ?? [])]
  return {
    text: sha256Hex(JSON.stringify([ofSite.map(({ fingerprint }) => fingerprint), ifTrue.text, ifFalse.text])),
    conditions: [...ofSite, ...ifTrue.conditions, ...ifFalse.conditions],
  }
}

export function nameCondition(names: readonly string[]): string {
  const distinct = [...new Set(names)]
  const listed = distinct.length > 4 ? [...distinct.slice(0, 3), `${distinct.length - 3} more variables`] : distinct
  const last = listed.pop()
  return last === undefined
    ? 'a condition'
    : `a condition on ${listed.length > 0 ? `${listed.join(', ')} and ` : ''}${last}`
}

/** Describes the conditions that choose between `results`. These have one text for each outcome, or undefined if it installs nothing. */
export function describeConditions(explored: Exploration<unknown>, results: readonly (string | undefined)[]): Unknown {
  const paths = results.flatMap((result, i) =>
    result === undefined ? [] : { steps: [...(explored.choices[i] ?? [])], result },
  )
  const decision = decideBetween(paths, explored.conditions)
  // A branch that was not tried can decide anything.
  const untried = explored.isComplete ? [] : [...explored.conditions.values()].flatMap(each => [...each.values()])
  const conditions = [...decision.conditions, ...untried]
  return {
    title: nameCondition(conditions.flatMap(({ names }) => names)),
    origin: conditions[0]?.origin,
    text: [decision.text, ...untried.map(({ fingerprint }) => fingerprint)].join(),
  }
}

/** Merges the unknowns of all outcomes. One that only some outcomes have also depends on their conditions. */
export function mergeByOutcome(
  explored: Exploration<unknown>,
  unknownsByOutcome: readonly (readonly Unknown[] | undefined)[],
): Unknown[] {
  const identify = ({ title, keys, text }: Unknown) => `${title}\n${keys}\n${text}`
  const idsByOutcome = unknownsByOutcome.map(unknowns => unknowns && new Set(unknowns.map(identify)))
  return distinctBy(
    unknownsByOutcome.flatMap(unknowns => unknowns ?? []),
    identify,
  ).map(unknown => {
    const presence = idsByOutcome.map(ids => ids && String(ids.has(identify(unknown))))
    const condition = presence.includes('false') ? describeConditions(explored, presence).text : ''
    return { ...unknown, text: unknown.text + condition }
  })
}

type Keys = readonly string[]

/** The paths at which two values differ. */
export function listDifferences(a: Value | undefined, b: Value | undefined, path: Keys = []): Keys[] {
  if (a === b) return []
  // A missing map sets nothing, like an empty one.
  const [first, second] = [a, b].map(value => (value === undefined ? new Map() : value))
  if (!isDict(first) || !isDict(second)) return a !== undefined && b !== undefined && isDeepEqual(a, b) ? [] : [path]
  return [...new Set([...first.keys(), ...second.keys()])].flatMap(key =>
    listDifferences(first.get(key)?.value, second.get(key)?.value, [...path, key]),
  )
}

/** The maps that have an unknown key. */
export function listOpenMaps(value: Value, path: Keys = []): Keys[] {
  if (!isDict(value)) return []
  return [...value].flatMap(([key, item]) => (hasPlaceholder(key) ? [path] : listOpenMaps(item.value, [...path, key])))
}

/** Writes paths with dots, up to a key that is unknown or has a dot. Undefined if one of them covers all values. */
export function formatKeys(paths: readonly Keys[]): string[] | undefined {
  const keys = paths.map(path => {
    const end = path.findIndex(key => key.includes('.') || hasPlaceholder(key))
    return (end < 0 ? path : path.slice(0, end)).join('.')
  })
  return keys.includes('') ? undefined : [...new Set(keys)]
}

/** Prints the values at some paths, for a fingerprint. */
export function printValuesAt(values: Dict, paths: readonly Keys[]): string {
  const distinct = new Map(paths.map(path => [JSON.stringify(path), path]))
  const print = (path: Keys) => toJson(createList([helmValueAt(values, path)].filter(value => value !== undefined)))
  return Array.from(distinct, ([key, path]) => key + print(path))
    .sort()
    .join()
}
