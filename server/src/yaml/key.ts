import { parseYamlInteger } from './number.ts'
import type { Node, ScalarNode } from './tree.ts'

/** Enough significant digits to distinguish all 32-bit floats. */
const FLOAT32_DIGITS = 9

/** Go's strconv.FormatFloat(value, 'g', -1, 32), with YAML's words for infinity and NaN. */
function formatFloat32(value: number): string {
  const single = Math.fround(value)
  if (Number.isNaN(single)) return '.nan'
  if (!Number.isFinite(single)) return single > 0 ? '.inf' : '-.inf'
  if (single === 0) return Object.is(single, -0) ? '-0' : '0'
  let digits = 1
  while (digits < FLOAT32_DIGITS && Math.fround(Number(single.toPrecision(digits))) !== single) digits++
  return formatShortestFloat(single.toExponential(digits - 1))
}

/** Converts "d.ddde+x" to the output of %g: without an exponent from 1e-4 up to below 1e6. */
export function formatShortestFloat(exponential: string): string {
  const [mantissa, exponentText] = exponential.split('e') as [string, string]
  const exponent = Number(exponentText)
  if (exponent < -4 || exponent >= 6) {
    const exponentDigits = String(Math.abs(exponent)).padStart(2, '0')
    return `${mantissa}e${exponent < 0 ? '-' : '+'}${exponentDigits}`
  }
  const sign = mantissa.startsWith('-') ? '-' : ''
  const digits = mantissa.replace(/[-.]/g, '')
  if (exponent < 0) return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`
  const integerPart = digits.slice(0, exponent + 1).padEnd(exponent + 1, '0')
  const fraction = digits.slice(exponent + 1)
  return sign + integerPart + (fraction === '' ? '' : `.${fraction}`)
}

/** A number as a key: integers exactly, others as 32-bit floats (sigs.k8s.io/yaml, convertToJSONableObject). */
function numberKey(key: ScalarNode, value: number): string {
  const whole = key.tag?.endsWith('float') ? undefined : parseYamlInteger(key.text)
  return whole === undefined ? formatFloat32(value) : String(whole)
}

/**
 * The JSON key that sigs.k8s.io/yaml makes of a key: "true" for `yes`, "80" for `0120`. undefined if it rejects the
 * key: null, an integer above the int64 range, or a collection.
 */
export function toJsonKey(key: Node): string | undefined {
  const resolved = key.type === 'alias' ? key.target : key
  if (resolved?.type !== 'scalar' || resolved.value === null) return undefined
  const { value } = resolved
  if (typeof value === 'string') return value
  if (typeof value === 'boolean') return String(value)
  return isTooLarge(resolved) ? undefined : numberKey(resolved, value)
}

function isTooLarge(key: ScalarNode): boolean {
  if (key.tag?.endsWith('float')) return false
  const integer =
    typeof key.value === 'number' && Math.abs(key.value) >= 2 ** 63 ? parseYamlInteger(key.text) : undefined
  return integer !== undefined && BigInt.asIntN(64, integer) !== integer
}

/** The key as paths name it. Keys that go-yaml rejects are named as written. */
export function keyName(key: Node): string {
  const name = toJsonKey(key)
  if (name !== undefined) return name
  const resolved = key.type === 'alias' ? key.target : key
  if (resolved === undefined) return key.type === 'alias' ? `*${key.name}` : ''
  if (resolved.type === 'scalar') return resolved.text === '' ? 'null' : resolved.text
  return resolved.type === 'mapping' ? '{}' : '[]'
}
