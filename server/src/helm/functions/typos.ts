/** Tells a typo of one of Helm's functions from a function that a newer Helm may have. */

import { editDistance } from '../../kubernetes/nearest.ts'
import { FUNCTIONS } from './index.ts'

/**
 * The functions that template/execute.ts defines, and the longer keywords. Go reads a misspelled keyword as a function.
 * "if", "end" and "with" are too close to other words, such as "ip", "env" and "and".
 */
const OF_TEMPLATES = 'and or include tpl required fail else range define template block break continue'

const NAMES: ReadonlySet<string> = new Set([...FUNCTIONS.keys(), ...OF_TEMPLATES.split(' ')])

export const isKnownFunction = (name: string): boolean => NAMES.has(name)

/**
 * Returns the function that a name misspells: "quote" for "qoute". A newer Helm can have more functions, so only a name that
 * is one edit away counts.
 */
export const findMisspelledFunction = (name: string): string | undefined =>
  NAMES.has(name) ? undefined : findNameOneEditAway(name, [...NAMES])

/** Finds a name that differs in case, or by one edit. That is stricter than `findNearestWord`, which takes "ingress" for a typo of "egress". */
export function findNameOneEditAway(name: string, names: readonly string[]): string | undefined {
  const hasDistance = (bound: number) => (known: string) =>
    editDistance(name.toLowerCase(), known.toLowerCase(), bound) !== undefined
  return names.find(hasDistance(0)) ?? names.find(hasDistance(1))
}
