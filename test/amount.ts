/**
 * How much a test tries. A test file that imports this runs twice: with a sample in the project "quick" or "built", and
 * in full in the project "slow".
 */
import { inject } from 'vitest'

declare module 'vitest' {
  interface ProvidedContext {
    isThorough?: boolean
  }
}

export const isThorough = inject('isThorough') === true

/** The number of random runs, of which the quick tests do a tenth. */
export const runsOf = (fullAmount: number): number => (isThorough ? fullAmount : Math.ceil(fullAmount / 10))

/** The quick tests get every nth item, starting with the first. */
export const sampleOf = <T>(items: readonly T[], nth: number): T[] =>
  items.filter((_, index) => isThorough || index % nth === 0)
