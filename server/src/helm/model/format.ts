/** Prints values like Go's fmt and encoding/json. */
import { once } from '../../base/memoize.ts'
import { formatShortestFloat } from '../../yaml/key.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { failAsUnsupported, failRendering, spendCharacters, spendSteps } from './failure.ts'
import { goTypeOf, integerOfValue, isBytes, isDict, isList, NIL_LIST, sortedEntries, type Value } from './value.ts'

export function formatGoFloat(value: number): string {
  if (Number.isFinite(value)) return formatShortestFloat(value.toExponential())
  if (Number.isNaN(value)) return 'NaN'
  return value > 0 ? '+Inf' : '-Inf'
}

/** `join` copies its parts, which would copy a deeply nested text once for each level. Concatenation only links them. */
const concatenate = (parts: readonly string[], separator: string): string =>
  parts.length === 0 ? '' : parts.reduce((text, part) => text + separator + part)

/** Formats nested maps and lists like Go ("map[a:[1 2]]"), and calls `format` for keys and scalars. */
function formatNested(value: Value, format: (value: Value) => string): string {
  spendCharacters(typeof value === 'string' ? 16 + value.length : 16)
  const formatItem = (item: Value) => (item === null ? '<nil>' : formatNested(item, format))
  if (isList(value))
    return `[${concatenate(
      value.map(item => formatItem(item.value)),
      ' ',
    )}]`
  if (!isDict(value)) return format(value)
  if (value.isStruct) {
    // Other structs contain addresses or certificates.
    const text = value.get('String') ?? value.get('Version')
    return text ? formatNested(text.value, format) : PLACEHOLDER
  }
  const entries = sortedEntries(value).map(([key, item]) => `${format(key)}:${formatItem(item.value)}`)
  return `map[${concatenate(entries, ' ')}]`
}

/** %v */
export function formatGoValue(value: Value): string {
  if (typeof value === 'string') return value
  if (typeof value === 'number') return formatGoFloat(value)
  if (isList(value) || isDict(value)) return formatNested(value, formatGoValue)
  // Go prints each byte as a number, which only happens by mistake.
  if (isBytes(value)) return PLACEHOLDER
  return value === null ? '<nil>' : String(integerOfValue(value) ?? value)
}

/** Sprig's strval. */
export function toSprigString(value: Value): string {
  if (!isBytes(value)) return formatGoValue(value)
  const text = value.read()
  spendCharacters(text.length)
  return text
}

export const formatHex = (code: number, digits: number): string => code.toString(16).padStart(digits, '0')

/** Compiled lazily, because regex literals with Unicode classes would add milliseconds to every startup. */
const letter = unicodeClass('L')
const printable = unicodeClass('LMNPS')

function unicodeClass(categories: string): () => RegExp {
  return once(() => new RegExp(`[${categories.replace(/./g, '\\p{$&}')}]`, 'u'))
}

export const isLetter = (char: string): boolean => (char > '~' ? letter() : /[a-z]/i).test(char)

/** strconv.Quote */
export function quoteTemplateString(text: string): string {
  const escaped = text.replace(/["\\]|[^ -~]/gu, char => {
    if (char === PLACEHOLDER || (char > '~' && printable().test(char))) return char
    const short = ESCAPES.letters[ESCAPES.characters.indexOf(char)]
    const code = char.codePointAt(0) ?? 0
    return `\\${short ?? formatHexEscape(code)}`
  })
  return `"${escaped}"`
}

function formatHexEscape(code: number): string {
  if (code < 0x80) return `x${formatHex(code, 2)}`
  return code < 0x10000 ? `u${formatHex(code, 4)}` : `U${formatHex(code, 8)}`
}

const RADIXES: Readonly<Record<string, number>> = { d: 10, x: 16, o: 8, b: 2 }

/** Formats a scalar with one printf verb; undefined if the verb does not apply to its type. */
function applyVerb(verb: string, value: Value, precision: number | undefined): string | undefined {
  const integer = integerOfValue(value)
  if (typeof value === 'string' || isBytes(value)) {
    const text = precision === undefined ? toSprigString(value) : [...toSprigString(value)].slice(0, precision).join('')
    if (verb === 's' || verb === 'v') return text
    if (verb === 'q') return quoteTemplateString(text)
    if (hasPlaceholder(text)) return PLACEHOLDER
    return verb === 'x' ? failAsUnsupported('%x for a string') : undefined
  }
  if (verb === 'v' && precision === undefined) return formatGoValue(value)
  if (integer !== undefined) {
    if (verb === 'q' || verb === 'v') failAsUnsupported(`this use of %${verb}`)
    return RADIXES[verb] ? integer.toString(RADIXES[verb]).padStart(precision ?? 0, '0') : undefined
  }
  if (typeof value !== 'number') return verb === 't' && value !== null ? String(value) : undefined
  if (verb === 'g' && precision === undefined) return formatGoFloat(value)
  if (verb !== 'f') return 'vgxb'.includes(verb) ? failAsUnsupported(`this use of %${verb}`) : undefined
  // Go rounds an exact half to the even digit.
  const digits = precision ?? 6
  const isHalf = Math.abs(value * 2 ** (digits + 1)) % 2 === 1
  const roundedDownText = value.toFixed(digits + 1).replace(/\.?5$/, '')
  return isHalf && /[02468]$/.test(roundedDownText) ? roundedDownText : value.toFixed(digits)
}

const describe = (value: Value): string => (value === null ? '<nil>' : `${goTypeOf(value)}=${formatGoValue(value)}`)

/** Implements Go's fmt.Sprintf, including its inline errors such as "%!d(MISSING)". Throws for unsupported verbs. */
export function printf(format: string, args: readonly Value[]): string {
  let nextArgIndex = 0
  let hasExplicitIndex = false
  const formatDirective = (
    _: string,
    flags: string,
    width: string,
    precisionDigits: string | undefined,
    index: string | undefined,
    verb: string,
  ) => {
    if (verb === '%') return '%'
    if (verb === '') return '%!(NOVERB)'
    if (/[*[ceEFGOpUX]/.test(verb) || flags.includes('#')) failAsUnsupported(`%${flags}${verb}`)
    if (index) [nextArgIndex, hasExplicitIndex] = [Number(index) - 1, true]
    const arg = args[nextArgIndex++]
    if (arg === undefined) return `%!${verb}(${index ? 'BADINDEX' : 'MISSING'})`
    const precision = precisionDigits === undefined ? undefined : Number(precisionDigits)
    if (verb === 'T') return goTypeOf(arg)
    return formatNested(arg, value => {
      // The flags, the width and the precision apply to each item of a list or map.
      spendSteps(Number(width) + (precision ?? 0) + flags.length / 16)
      const text = applyVerb(verb, value, precision)
      if (text === undefined) return `%!${verb}(${describe(value)})`
      const isNumber = typeof value === 'number' || integerOfValue(value) !== undefined
      const sign = isNumber ? signOf(text, verb, flags) : ''
      const unsignedText = sign === '-' ? text.slice(1) : text
      if (flags.includes('-')) return (sign + unsignedText).padEnd(Number(width))
      return flags.includes('0')
        ? sign + unsignedText.padStart(Number(width) - sign.length, '0')
        : (sign + unsignedText).padStart(Number(width))
    })
  }
  const text = format.replace(/%([-+# 0]*)(\d*)(?:\.(\d*))?(?:\[(\d{1,9})\])?(.?)/gsu, formatDirective)
  return hasExplicitIndex || nextArgIndex >= args.length
    ? text
    : `${text}%!(EXTRA ${args.slice(nextArgIndex).map(describe).join(', ')})`
}

/** Returns the sign of a formatted number: its minus, or the plus or space that the flags ask for. */
function signOf(text: string, verb: string, flags: string): string {
  if (text[0] === '-') return '-'
  if (verb === 'v') return ''
  return /[+ ]/.exec(flags)?.[0] ?? ''
}

/**
 * Serializes a value as JSON with sorted map keys. To pretty-print, pass a line break and the current indentation as
 * `indent`.
 */
export function toJson(value: Value, indent = ''): string {
  spendCharacters(16 + indent.length + (typeof value === 'string' ? value.length : 0))
  if (isBytes(value)) return toJson(value.toBase64())
  if (value === NIL_LIST) return 'null'
  if (typeof value === 'number' && !Number.isFinite(value))
    failRendering(`JSON cannot represent ${formatGoFloat(value)}`)
  if (!isList(value) && !isDict(value)) return integerOfValue(value)?.toString() ?? JSON.stringify(value)
  const childIndent = indent && `${indent}  `
  const parts = isList(value)
    ? value.map(item => toJson(item.value, childIndent))
    : (value.isStruct ? [...value] : sortedEntries(value)).map(
        ([key, item]) => `${toJson(key)}:${indent && ' '}${toJson(item.value, childIndent)}`,
      )
  const content = parts.length > 0 ? childIndent + concatenate(parts, `,${childIndent}`) + indent : ''
  return isList(value) ? `[${content}]` : `{${content}}`
}

/** The letters after a backslash in Go's strings, and what they mean. */
export const ESCAPES = { letters: 'abfnrtv\\"\'', characters: '\x07\b\f\n\r\t\v\\"\'' }
