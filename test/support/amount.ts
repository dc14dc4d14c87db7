/**
 * The number of random runs and their seed. A test that imports this module or fast-check runs in its own suite, with few runs and a
 * fixed seed, and again in `npm run test:nightly`.
 */
import { inject } from 'vitest'
import type { Amount } from '../setup/amounts.ts'
import { randomFrom } from './random.ts'

declare module 'vitest' {
  interface ProvidedContext extends Amount {}
}

/** For tests that take long because they reach a limit. */
export const isThorough = inject('isThorough')

/** The seed of all random inputs. fast-check gets it in setup/seed.ts. */
export const seed = inject('seed')

/** The number of random runs, of which `.ci/run` does a tenth. */
export const runsOf = (fullAmount: number): number => Math.ceil((fullAmount * inject('percentOfRuns')) / 100)

/**
 * Random inputs for a property: from those that a program has generated, or the files of a table that has its
 * own test. A case with an expected result that we have written is never sampled, because it is the only test of its fault.
 */
export function sampleOf<T>(inputs: readonly T[], fullAmount = inputs.length): T[] {
  const random = randomFrom(seed)
  const shuffled = inputs.map(input => ({ input, rank: random(2 ** 30) })).sort((a, b) => a.rank - b.rank)
  return shuffled.slice(0, runsOf(fullAmount)).map(({ input }) => input)
}
