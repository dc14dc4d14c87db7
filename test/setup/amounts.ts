/**
 * How many random inputs each Vitest project tries, and with which seed. Tests read these values from
 * ../support/amount.ts.
 */
import { randomInt } from 'node:crypto'

export interface Amount {
  isThorough: boolean
  seed: number
  /** The share of the full number of random runs, from 1 to 100. */
  percentOfRuns: number
}

const chosenSeed = readNumber('WHICHRULE_TEST_SEED')
const chosenPercent = readNumber('WHICHRULE_TEST_PERCENT')

/** For the suites of `.ci/run`, which give the same result each time. */
export const FIXED_AMOUNT: Amount = { isThorough: false, seed: chosenSeed ?? 1, percentOfRuns: chosenPercent ?? 10 }

/** For `npm run test:nightly`. */
export const THOROUGH_AMOUNT: Amount = {
  isThorough: true,
  seed: chosenSeed ?? randomInt(1, 1_000_000_000),
  percentOfRuns: chosenPercent ?? 100,
}

function readNumber(name: string): number | undefined {
  const value = process.env[name]
  if (!value) return undefined
  if (!/^[1-9]\d{0,8}$/.test(value)) throw new Error(`${name} is "${value}". Use a whole number from 1.`)
  return Number(value)
}
