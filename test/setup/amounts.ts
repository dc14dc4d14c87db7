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

/** For `npm test`, which gives the same result each time. */
export const FIXED_AMOUNT: Amount = { isThorough: false, seed: 1, percentOfRuns: 10 }

export const THOROUGH_AMOUNT: Amount = {
  isThorough: true,
  seed: readNumber('WHICHRULE_TEST_SEED') ?? randomInt(1_000_000_000),
  percentOfRuns: readNumber('WHICHRULE_TEST_PERCENT') ?? 100,
}

function readNumber(name: string): number | undefined {
  const value = process.env[name]
  if (!value) return undefined
  if (!/^[1-9]\d{0,8}$/.test(value)) throw new Error(`${name} is "${value}". Use a whole number from 1.`)
  return Number(value)
}
