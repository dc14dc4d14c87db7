/**
 * Prints YAML like go-yaml v2.4 (encode.go, sorter.go, emitterc.go). The output must be identical to Helm's, because
 * charts compute checksums of it and embed it in strings.
 */
import { resolvePlainScalar } from '../../yaml/resolve.ts'
import { resolveTaggedScalar } from '../../yaml/resolve-tag.ts'
import type { Span } from '../../yaml/tree.ts'
import { failAsUnsupported, spendCharacters } from './failure.ts'
import { formatGoFloat, formatHex, isLetter, toJson } from './format.ts'
import { joinTracedPieces, NOWHERE, type Piece, type Traced } from './trace.ts'
import { type Dict, type Item, isBytes, isDict, isList, isTruthy, type Value } from './value.ts'

/**
 * Orders map keys for toYaml. Numbers are compared by value ("a2" before "a10"), and letters follow other characters.
 */
function compareKeys(a: string, b: string): number {
  let i = 0
  while (i < a.length && a[i] === b[i]) i++
  const charA = a[i]
  const charB = b[i]
  if (charA === undefined || charB === undefined) return a.length - b.length
  const charOrder = charA < charB ? -1 : 1
  if (isLetter(charA) || isLetter(charB)) return Number(isLetter(charA)) - Number(isLetter(charB)) || charOrder
  let lastNonZeroIndex = i - 1
  while (a[lastNonZeroIndex] === '0') lastNonZeroIndex--
  // A zero in the middle of a number is significant, so a prefixed "1" keeps it from being read as a leading zero.
  const leadingDigit = (charA === '0' || charB === '0') && /\d/.test(a.charAt(lastNonZeroIndex)) ? '1' : '0'
  const [digitsA = '', digitsB = ''] = [a, b].map(key => /^\d*/.exec(key.slice(i))?.[0])
  return Number(leadingDigit + digitsA) - Number(leadingDigit + digitsB) || digitsA.length - digitsB.length || charOrder
}

/** Long keys are rejected first, because sorting can read one key once for each of the others. */
function entriesInOrder(dict: Dict): [string, Item][] {
  for (const key of dict.keys())
    if (key.length > 128 || key.includes('\n')) failAsUnsupported('a key in toYaml that needs several lines')
  return [...dict].sort(([a], [b]) => compareKeys(a, b))
}

const UNPRINTABLE = /[^\n -~\u00a0-\ud7ff\ue000-\ufefe\uff00-\ufffd]/u
const ESCAPED = new RegExp(`["\\\\\\n]|${UNPRINTABLE.source}`, 'gu')
const ESCAPES = { characters: '\0\x07\b\t\n\v\f\r\x1b"\\', letters: '0abtnvfre"\\' }
const NOT_PLAIN = /^(?:---|\.\.\.|[ #,[\]{}&*!|>'"%@`]|[-?](?: |$))|:(?: |$)| #| $/
const BASE_60 = /^[-+]?\d[\d_]*(?::[0-5]?\d)+(?:\.[\d_]*)?$/

function escapeCharacter(char: string): string {
  const code = char.codePointAt(0) ?? 0
  const [letter, digits] = hexEscapeFor(code)
  return `\\${ESCAPES.letters[ESCAPES.characters.indexOf(char)] ?? letter + formatHex(code, digits).toUpperCase()}`
}

function hexEscapeFor(code: number): [letter: string, digits: number] {
  if (code <= 0xff) return ['x', 2]
  return code <= 0xffff ? ['u', 4] : ['U', 8]
}

const isOtherType = (text: string): boolean =>
  resolvePlainScalar(text) !== text ||
  BASE_60.test(text) ||
  (/^\d{4}-/.test(text) && 'value' in resolveTaggedScalar('tag:yaml.org,2002:timestamp', text))

function quoteIfNeeded(text: string): string {
  if (/[\u0085\u2028\u2029]/.test(text)) failAsUnsupported('a Unicode line break in toYaml')
  if (text.includes('\n') || UNPRINTABLE.test(text) || isOtherType(text))
    return `"${text.replace(ESCAPED, escapeCharacter)}"`
  return NOT_PLAIN.test(text) ? `'${text.replaceAll("'", "''")}'` : text
}

/** Wraps a YAML scalar at the first space after column 80. `column` is where the scalar starts. */
function fold(scalar: string, column: number, indent: string): string {
  if (column + scalar.length <= 80) return scalar
  const quoteLength = /^["']/.test(scalar) ? 1 : 0
  let lineStart = -column
  return scalar.replace(/ +/g, (spaces, at: number) => {
    const isAtEdge = at === quoteLength || at === scalar.length - 1 - quoteLength
    if (at - lineStart <= 80 || isAtEdge || (spaces.length > 1 && scalar[0] !== '"')) return spaces
    spendCharacters(indent.length)
    const escapedSpaces = spaces.length > 1 ? `\\${spaces.slice(1)}` : ''
    lineStart = at + spaces.length - escapedSpaces.length - indent.length
    return `\n${indent}${escapedSpaces}`
  })
}

/**
 * Formats a YAML scalar. A multiline string becomes a "|" block if possible. `isPretty` selects Helm's toYamlPretty.
 */
function formatScalar(value: Value, column: number, indent: string, isPretty: boolean): string {
  if (isBytes(value)) {
    // toYamlPretty does not convert to JSON, and prints a list of numbers.
    if (isPretty) failAsUnsupported('the content of a file in toYamlPretty')
    return quoteIfNeeded(value.toBase64())
  }
  // toYaml converts to JSON first, which makes integers of whole numbers.
  if (typeof value === 'number' && (isPretty || !Number.isInteger(value) || value >= 2 ** 64 || value < -(2 ** 63)))
    return formatGoFloat(value)
  if (typeof value !== 'string') return toJson(value)
  if (!value.includes('\n') || UNPRINTABLE.test(value) || / (?:\n|$)/.test(value))
    return isPretty ? quoteIfNeeded(value) : fold(quoteIfNeeded(value), column, indent)
  const chomping = chompingIndicatorOf(value)
  const lines = value.replace(/\n$/, '').split('\n')
  spendCharacters(lines.length * indent.length)
  return `|${/^[ \n]/.test(value) ? 2 : ''}${chomping}\n${lines.map(line => line && indent + line).join('\n')}`
}

function chompingIndicatorOf(text: string): string {
  if (!text.endsWith('\n')) return '-'
  return text === '\n' || text.endsWith('\n\n') ? '+' : ''
}

/**
 * Implements Helm's toYaml, and keeps the source location of each key and value. `isPretty` selects toYamlPretty, which
 * indents lists and does not fold lines.
 */
export function toYaml(root: Value, isPretty = false): Traced {
  let text = ''
  const pieces: Piece[] = []
  const write = (part: string, { place }: Item, span: Span | undefined = place?.value): void => {
    spendCharacters(16 + part.length)
    pieces.push({ start: text.length, source: place?.source ?? NOWHERE, span: span ?? { start: 0, end: 0 } })
    text += part
  }
  const isBlock = (value: Value) => (isList(value) || isDict(value)) && isTruthy(value)
  /** The first line is already indented. */
  const writeValue = (item: Item, indent: string, column: number): void => {
    const { value } = item
    if (!isBlock(value)) write(formatScalar(value, column, indent || '  ', isPretty), item)
    else if (isList(value)) {
      for (const [i, child] of value.entries()) {
        if (i > 0) text += `\n${indent}`
        write('- ', child, child.place && firstCharacter(child.place.value))
        writeValue(child, `${indent}  `, indent.length + 2)
      }
    } else if (isDict(value)) {
      for (const [i, [name, child]] of entriesInOrder(value).entries()) {
        if (i > 0) text += `\n${indent}`
        const key = quoteIfNeeded(name)
        const childIndent = isList(child.value) && isBlock(child.value) && !isPretty ? indent : `${indent}  `
        write(`${key}:${isBlock(child.value) ? `\n${childIndent}` : ' '}`, child, child.place?.key)
        writeValue(child, childIndent, indent.length + key.length + 2)
      }
    }
  }
  writeValue({ value: root }, '', 0)
  return joinTracedPieces(text, pieces)
}

const firstCharacter = ({ start, end }: Span): Span => ({ start, end: Math.min(end, start + 1) })
