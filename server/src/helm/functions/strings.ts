/** The functions of Sprig 3.3 for strings. */
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { failAsUnsupported, failRendering, spendCharacters, spendSteps } from '../model/failure.ts'
import { formatGoValue, formatHex, printf, quoteTemplateString, toSprigString } from '../model/format.ts'
import { createDict, createStringList, isList, type Value } from '../model/value.ts'
import { defineFunction, type Functions, requireKnown } from './signature.ts'
import { containsText, splitAtSeparator } from './text-search.ts'

/** Go counts bytes. A placeholder is one random character. */
const isOneByteEach = (text: string): boolean => !/[\u0080-\udfff\ue001-\uffff]/.test(text)

export const byteLength = (text: string): number =>
  isOneByteEach(text) ? text.length : new TextEncoder().encode(text.replaceAll(PLACEHOLDER, 'x')).length

export const sliceBytes = (text: string, start: number, end?: number): string =>
  isOneByteEach(text)
    ? text.slice(start, end)
    : new TextDecoder().decode(new TextEncoder().encode(requireKnown(text)).slice(start, end))

function substring(start: number, end: number, text: string): string {
  const length = byteLength(text)
  const [from, to] = start < 0 ? [0, end] : [start, end < 0 || end > length ? length : end]
  return from > to || to > length ? failRendering('substr is out of range') : sliceBytes(text, from, to)
}

function repeat(count: number, text: string): string {
  spendCharacters(count * text.length)
  return count < 0 ? failRendering('a count is negative') : text.repeat(count)
}

function join(parts: readonly string[], separator: string): string {
  spendCharacters(parts.reduce((sum, part) => sum + 4 + part.length + separator.length, 0))
  return parts.join(separator)
}

function split(separator: string, text: string, count = -1): string[] {
  if (separator === '') spendSteps(text.length)
  const parts = separator === '' ? [...text] : splitAtSeparator(text, separator)
  if (count < 0 || parts.length <= count) return parts
  return count === 0 ? [] : [...parts.slice(0, count - 1), parts.slice(count - 1).join(separator)]
}

const numbered = (parts: readonly string[]) => {
  spendSteps(parts.length)
  return createDict(Object.fromEntries(parts.map((part, i) => [`_${i}`, part])), 'map[string]string')
}

function indent(count: number, text: string): string {
  const spaces = repeat(count, ' ')
  return spaces + join(text.split('\n'), `\n${spaces}`)
}

function trimAll(characters: string, text: string): string {
  const set = new Set(characters)
  const textCharacters = split('', text)
  const start = textCharacters.findIndex(char => !set.has(char))
  return start < 0 ? '' : textCharacters.slice(start, textCharacters.findLastIndex(char => !set.has(char)) + 1).join('')
}

function stringifyNonNull(values: readonly Value[]): string[] {
  const texts = values.filter(value => value !== null).map(toSprigString)
  for (const { length } of texts) spendCharacters(length)
  return texts
}

const toStrings = (value: Value): string[] => stringifyNonNull(isList(value) ? value.map(item => item.value) : [value])

/**
 * Splits text into words for case conversion. Fails as unsupported where Sprig's xstrings library has special rules:
 * digits, punctuation and repeated separators.
 */
function wordsOf(text: string): string[] {
  if (/[^\w -]|\d[A-Za-z]|[_ -]{2}|^[_ -]|[_ -]$/.test(text)) failAsUnsupported('changing the case of this text')
  return text.split(/[_ -]|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/)
}

/** Breaks a text into lines at spaces. Without `breaksWords`, a long word can exceed `width`. */
function wrap(width: number, text: string, breaksWords = false): string[] {
  const lines: string[] = []
  let lineStart = 0
  while (text.length - lineStart > width) {
    if (text[lineStart] === ' ') {
      lineStart++
      continue
    }
    const lastFittingSpace = text.slice(lineStart, lineStart + width + 1).lastIndexOf(' ')
    const endOfLongWord = () => (breaksWords ? lineStart + width : text.indexOf(' ', lineStart + width))
    const end = lastFittingSpace >= 0 ? lineStart + lastFittingSpace : endOfLongWord()
    if (end < 0) break
    lines.push(text.slice(lineStart, end))
    lineStart = text[end] === ' ' ? end + 1 : end
  }
  return [...lines, text.slice(lineStart)]
}

/** Shortens a text to `width` bytes with "...", so that the byte at `offset` stays visible. */
function abbreviate(offset: number, width: number, text: string): string {
  const length = byteLength(text)
  if (length <= width) return text
  const start = Math.min(offset, length - (width - 3))
  if (start <= 4) return `${sliceBytes(text, 0, width - 3)}...`
  return `...${abbreviate(0, width - 3, sliceBytes(text, start))}`
}

/** Sprig takes the first byte of each word for a character. */
const initials = (text: string): string =>
  (text.match(/\S+/g) ?? [])
    .map(word =>
      word[0] === PLACEHOLDER ? PLACEHOLDER : String.fromCharCode(new TextEncoder().encode(word.slice(0, 2))[0] ?? 0),
    )
    .join('')

function swapCase(char: string): string {
  const swapped = char === char.toLowerCase() ? char.toUpperCase() : char.toLowerCase()
  // Go never replaces one character with several, as in "ß" to "SS".
  return swapped.length === char.length ? swapped : char
}

function cleanPath(path: string): string {
  const parts: string[] = []
  for (const part of path.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop()
    else if (part !== '' && part !== '.' && (part !== '..' || path[0] !== '/')) parts.push(part)
  }
  return (path[0] === '/' ? '/' : '') + parts.join('/') || '.'
}

export const baseName = (path: string): string => path.split('/').findLast(Boolean) ?? (path ? '/' : '.')

/** fmt.Sprint puts a space between two values if neither is a string. */
const print = (values: readonly Value[]): string =>
  join(
    values.map(
      (value, i) =>
        (i > 0 && typeof value !== 'string' && typeof values[i - 1] !== 'string' ? ' ' : '') + formatGoValue(value),
    ),
    '',
  )

const escapeQuery = (text: string): string =>
  text.replace(/[^\w.~\ue000-]/gu, char => {
    if (char === ' ') return '+'
    return /[!'()*]/.test(char) ? `%${char.charCodeAt(0).toString(16).toUpperCase()}` : encodeURIComponent(char)
  })

const HTML_ESCAPES: Readonly<Record<string, string>> = {
  '"': '&#34;',
  "'": '&#39;',
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
}

const escapeHtml = (text: string): string =>
  text.replace(/["'&<>]/g, char => HTML_ESCAPES[char] ?? char).replaceAll('\0', '\ufffd')

const escapeJavaScript = (text: string): string =>
  text.replace(/["'\\<>&=]|[^ -\x7f]/gu, char => {
    if (`"'\\`.includes(char)) return `\\${char}`
    const isPrintable = char > '~' && quoteTemplateString(char) === `"${char}"`
    return isPrintable ? char : `\\u${formatHex(char.codePointAt(0) ?? 0, 4).toUpperCase()}`
  })

/** Go's functions for escaping print their arguments like `print`, apart from nil. */
const escaping = (escapeText: (text: string) => string) =>
  defineFunction('a*', values => escapeText(print(values.map(value => value ?? '<no value>'))))

const extension = defineFunction('s', path => /\.[^./]*$/.exec(path)?.[0] ?? '')
const isAbsolute = defineFunction('s', path => path.startsWith('/'))

export const STRING_FUNCTIONS: Functions = {
  print: defineFunction('a*', print),
  println: defineFunction('a*', values => `${values.map(formatGoValue).join(' ')}\n`),
  printf: defineFunction('sa*', printf),
  urlquery: escaping(escapeQuery),
  html: escaping(escapeHtml),
  js: escaping(escapeJavaScript),
  toString: defineFunction('a', toSprigString),
  toStrings: defineFunction('a', value => createStringList(toStrings(value))),
  quote: defineFunction('a*', values => stringifyNonNull(values).map(quoteTemplateString).join(' ')),
  squote: defineFunction('a*', values =>
    stringifyNonNull(values)
      .map(text => `'${text}'`)
      .join(' '),
  ),
  cat: defineFunction('a*', values => stringifyNonNull(values).join(' ')),
  indent: defineFunction('is', indent),
  nindent: defineFunction('is', (count, text) => `\n${indent(count, text)}`),
  trim: defineFunction('s', text => text.trim()),
  trimAll: defineFunction('ss', trimAll),
  trimall: defineFunction('ss', trimAll),
  trimPrefix: defineFunction('ss', (prefix, text) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)),
  trimSuffix: defineFunction('ss', (suffix, text) =>
    text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text,
  ),
  trunc: defineFunction('is', (count, text) => (count < 0 ? sliceBytes(text, count) : sliceBytes(text, 0, count))),
  substr: defineFunction('iis', substring),
  repeat: defineFunction('is', repeat),
  replace: defineFunction('sss', (old, by, text) =>
    join(old === '' ? ['', ...split('', text), ''] : splitAtSeparator(text, old), by),
  ),
  contains: defineFunction('ss', (part, text) => containsText(text, part)),
  hasPrefix: defineFunction('ss', (part, text) => text.startsWith(part)),
  hasSuffix: defineFunction('ss', (part, text) => text.endsWith(part)),
  lower: defineFunction('s', text => text.toLowerCase()),
  upper: defineFunction('s', text => text.toUpperCase()),
  title: defineFunction('s', text => text.replace(/(?<![\w\u0080-\uffff])./g, char => char.toUpperCase())),
  untitle: defineFunction('s', text => text.replace(/(?<!\S)\S/g, char => char.toLowerCase())),
  nospace: defineFunction('s', text => text.replace(/\s/g, '')),
  kebabcase: defineFunction('s', text => wordsOf(text).join('-').toLowerCase()),
  snakecase: defineFunction('s', text => wordsOf(text).join('_').toLowerCase()),
  camelcase: defineFunction('s', text =>
    (/[A-Z]{2}/.test(text) ? failAsUnsupported('camelcase of this text') : wordsOf(text))
      .map(word => word.charAt(0).toUpperCase() + word.slice(1))
      .join(''),
  ),
  wrap: defineFunction('is', (width, text) => wrap(Math.max(width, 1), text).join('\n')),
  wrapWith: defineFunction('iss', (width, separator, text) =>
    join(wrap(Math.max(width, 1), text, true), separator || '\n'),
  ),
  abbrev: defineFunction('is', (width, text) => (width < 4 ? text : abbreviate(0, width, text))),
  abbrevboth: defineFunction('iis', (offset, width, text) =>
    width < (offset > 0 ? 7 : 4) ? text : abbreviate(offset, width, text),
  ),
  initials: defineFunction('s', initials),
  swapcase: defineFunction('s', text => split('', text).map(swapCase).join('')),
  hello: defineFunction('', () => 'Hello!'),
  plural: defineFunction('ssi', (singular, many, count) => (count === 1 ? singular : many)),
  join: defineFunction('sa', (separator, list) => join(toStrings(list), separator)),
  sortAlpha: defineFunction('a', list =>
    createStringList(isList(list) ? toStrings(list).sort() : [toSprigString(list)]),
  ),
  splitList: defineFunction('ss', (separator, text) => createStringList(split(separator, text))),
  split: defineFunction('ss', (separator, text) => numbered(split(separator, text))),
  splitn: defineFunction('sis', (separator, count, text) => numbered(split(separator, text, count))),
  base: defineFunction('s', baseName),
  dir: defineFunction('s', folderName),
  // Helm's results depend on the operating system. These match Linux and macOS.
  osBase: defineFunction('s', baseName),
  osDir: defineFunction('s', folderName),
  osClean: defineFunction('s', cleanPath),
  clean: defineFunction('s', cleanPath),
  osExt: extension,
  osIsAbs: isAbsolute,
  ext: extension,
  isAbs: isAbsolute,
}

function folderName(path: string): string {
  return cleanPath(path.slice(0, path.lastIndexOf('/') + 1))
}
