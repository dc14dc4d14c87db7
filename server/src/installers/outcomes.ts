/** Evaluates a template once for each way that its unknown conditions can go, and compares the results. */

import { distinctBy } from '../base/distinct-by.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { isDeepEqual, isDict, type Value } from '../helm/model/value.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import type { Unknown } from './plan.ts'

/** Chooses the outcome of an unknown condition. `site` identifies its place in a template. */
export type Decide = (site: string) => boolean

/** In the first outcome, all conditions are true. */
export function exploreOutcomes<T>(evaluate: (decide: Decide) => T): { outcomes: T[]; isComplete: boolean } {
  const outcomes: T[] = []
  const queue = [new Map<string, boolean>()]
  let isComplete = true
  // The loop also visits the choices that it appends.
  for (const choices of queue) {
    const decide = (site: string) => {
      if (!choices.has(site)) {
        if (queue.length < INPUT_LIMITS.installers.variants) queue.push(new Map(choices).set(site, false))
        else isComplete = false
        choices.set(site, true)
      }
      return choices.get(site) === true
    }
    outcomes.push(evaluate(decide))
  }
  return { outcomes, isComplete }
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

export const distinctUnknowns = (unknowns: readonly Unknown[]): Unknown[] =>
  distinctBy(unknowns, ({ title, keys, affectsAllObjects }) => `${title}\n${keys}\n${affectsAllObjects}`)
