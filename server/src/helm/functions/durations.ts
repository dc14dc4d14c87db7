/** Sprig's functions for durations. They only accept a string or an int64, and take any other value for 0. */
import { goKindOf, integerOfValue, type Value } from '../model/value.ts'
import { defineFunction, type Functions, isUnknownValue } from './signature.ts'

const SECOND = 1e9
const HOUR = 3600 * SECOND

/** The nanoseconds in each unit of time.ParseDuration. */
const UNITS: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  µs: 1e3,
  μs: 1e3,
  ms: 1e6,
  s: SECOND,
  m: 60 * SECOND,
  h: HOUR,
}

const ROUNDED_UNITS = Object.entries({
  y: 365 * 24 * HOUR,
  mo: 30 * 24 * HOUR,
  d: 24 * HOUR,
  h: HOUR,
  m: 60 * SECOND,
  s: SECOND,
})

/** Returns the nanoseconds without the sign, and 0 for an invalid text. */
function parseDuration(text: string): number {
  const [, ...parts] = text.replace(/^[-+]/, '').split(/([\d.]+)/)
  let sum = /^[-+]?[\d.]/.test(text) ? 0 : Number.NaN
  for (let i = 0; i < parts.length; i += 2) sum += Number(parts[i]) * (UNITS[parts[i + 1] ?? ''] ?? Number.NaN)
  return sum < 2 ** 63 ? sum : 0
}

const int64Of = (value: Value): bigint => (goKindOf(value) === 'int64' ? (integerOfValue(value) ?? 0n) : 0n)

function formatSeconds(value: Value): string {
  const signed = typeof value === 'string' && /^[-+]?\d{1,18}$/.test(value) ? BigInt(value) : int64Of(value)
  const seconds = signed < 0n ? -signed : signed
  const hours = seconds >= 3600n ? `${seconds / 3600n}h` : ''
  const minutes = seconds >= 60n ? `${(seconds / 60n) % 60n}m` : ''
  return `${signed < 0n ? '-' : ''}${hours}${minutes}${seconds % 60n}s`
}

function roundDuration(value: Value): string {
  const nanoseconds = typeof value === 'string' ? parseDuration(value) : Math.abs(Number(int64Of(value)))
  const unit = ROUNDED_UNITS.find(([, length]) => nanoseconds > length)
  return unit ? `${Math.floor(nanoseconds / unit[1])}${unit[0]}` : '0s'
}

const unlessUnknown = (format: (value: Value) => string) =>
  defineFunction('a', value => (isUnknownValue(value) ? value : format(value)))

export const DURATION_FUNCTIONS: Functions = {
  duration: unlessUnknown(formatSeconds),
  durationRound: unlessUnknown(roundDuration),
}
