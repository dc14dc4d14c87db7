import type { FlagType } from './flags.ts'

/** The value of a flag as kube-apiserver reads it, or the error with which it does not start. */
type ParsedValue = { value: string | number | boolean } | { error: string }

export function parseFlagValue(type: FlagType, text: string): ParsedValue {
  if (type === 'string') return { value: text }
  if (type === 'bool') return booleanOf(text)
  if (type === 'duration') return durationOf(text)
  if (type === 'int') return integerOf(text)
  return FLOAT.test(text) ? { value: Number(text) } : { error: syntaxError('ParseFloat', text) }
}

const FLOAT = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?$/

const syntaxError = (reader: string, text: string): string =>
  `strconv.${reader}: parsing ${JSON.stringify(text)}: invalid syntax`

/** strconv.ParseBool */
const BOOLEANS: ReadonlyMap<string, boolean> = new Map([
  ...['1', 't', 'T', 'true', 'TRUE', 'True'].map(word => [word, true] as const),
  ...['0', 'f', 'F', 'false', 'FALSE', 'False'].map(word => [word, false] as const),
])

function booleanOf(text: string): ParsedValue {
  const value = BOOLEANS.get(text)
  return value === undefined ? { error: syntaxError('ParseBool', text) } : { value }
}

/** strconv.ParseInt with base 0: also other bases, and underscores between digits. */
const INTEGER = /^([+-]?)(0[xX](?:_?[\da-fA-F])+|0[bB](?:_?[01])+|0[oO](?:_?[0-7])+|0(?:_?[0-7])*|[1-9](?:_?\d)*)$/
const LIMIT = 2n ** 63n

function integerOf(text: string): ParsedValue {
  const [, sign, digits] = INTEGER.exec(text) ?? []
  if (digits === undefined) return { error: syntaxError('ParseInt', text) }
  const plain = digits.replaceAll('_', '')
  const size = BigInt(/^0\d/.test(plain) ? `0o${plain.slice(1)}` : plain)
  if (size > LIMIT || (size === LIMIT && sign !== '-'))
    return { error: `strconv.ParseInt: parsing ${JSON.stringify(text)}: value out of range` }
  return { value: Number(sign === '-' ? -size : size) }
}

const SECONDS: ReadonlyMap<string, number> = new Map([
  ...(['ns', 'us', 'µs', 'μs', 'ms'] as const).map(
    (unit, i) => [unit, [1e-9, 1e-6, 1e-6, 1e-6, 1e-3][i] ?? 0] as const,
  ),
  ['s', 1],
  ['m', 60],
  ['h', 3600],
])

/** time.ParseDuration, in seconds: "1h30m" and "0", but not "30". */
function durationOf(text: string): ParsedValue {
  const quoted = JSON.stringify(text)
  const unsigned = text.replace(/^[+-]/, '')
  if (unsigned === '0') return { value: 0 }
  const parts = unsigned.match(/(?:\d+\.?\d*|\.\d+)[^\d.]*/g) ?? []
  if (parts.join('') !== unsigned || parts.length === 0) return { error: `time: invalid duration ${quoted}` }
  let seconds = 0
  for (const part of parts) {
    const unit = part.replace(/^[\d.]+/, '')
    const size = SECONDS.get(unit)
    if (unit === '') return { error: `time: missing unit in duration ${quoted}` }
    if (size === undefined) return { error: `time: unknown unit ${JSON.stringify(unit)} in duration ${quoted}` }
    seconds += Number.parseFloat(part) * size
  }
  return { value: text.startsWith('-') ? -seconds : seconds }
}
