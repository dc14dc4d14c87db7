/** The functions of Sprig 3.3 for strings. */
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { fail, spend, spendCharacters, unsupported } from '../failure.ts'
import { formatValue, printf, quote, toText } from '../format.ts'
import { containsText, splitText } from '../text-search.ts'
import { dictOf, isList, stringsOf, type Value } from '../value.ts'
import { define, type Functions, known } from './signature.ts'

/** Go counts bytes. A placeholder is one random character. */
const isOneByteEach = (text: string): boolean => !/[\u0080-\udfff\ue001-\uffff]/.test(text)

export const byteLength = (text: string): number =>
  isOneByteEach(text) ? text.length : new TextEncoder().encode(text.replaceAll(PLACEHOLDER, 'x')).length

export const sliceBytes = (text: string, start: number, end?: number): string =>
  isOneByteEach(text)
    ? text.slice(start, end)
    : new TextDecoder().decode(new TextEncoder().encode(known(text)).slice(start, end))

function substring(start: number, end: number, text: string): string {
  const length = byteLength(text)
  const [from, to] = start < 0 ? [0, end] : [start, end < 0 || end > length ? length : end]
  return from > to || to > length ? fail('substr is out of range') : sliceBytes(text, from, to)
}

function repeat(count: number, text: string): string {
  spendCharacters(count * text.length)
  return count < 0 ? fail('a count is negative') : text.repeat(count)
}

function join(parts: readonly string[], separator: string): string {
  spendCharacters(parts.reduce((sum, part) => sum + 4 + part.length + separator.length, 0))
  return parts.join(separator)
}

function split(separator: string, text: string, count = -1): string[] {
  if (separator === '') spend(text.length)
  const parts = separator === '' ? [...text] : splitText(text, separator)
  if (count < 0 || parts.length <= count) return parts
  return count === 0 ? [] : [...parts.slice(0, count - 1), parts.slice(count - 1).join(separator)]
}

const numbered = (parts: readonly string[]) => {
  spend(parts.length)
  return dictOf(Object.fromEntries(parts.map((part, i) => [`_${i}`, part])), 'map[string]string')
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

function present(values: readonly Value[]): string[] {
  const texts = values.filter(value => value !== null).map(toText)
  for (const { length } of texts) spendCharacters(length)
  return texts
}

const toStrings = (value: Value): string[] => present(isList(value) ? value.map(item => item.value) : [value])

/** xstrings has more rules for digits, punctuation and repeated separators. */
function wordsOf(text: string): string[] {
  if (/[^\w -]|\d[A-Za-z]|[_ -]{2}|^[_ -]|[_ -]$/.test(text)) unsupported(`changing the case of "${text}"`)
  return text.split(/[_ -]|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/)
}

function wrap(width: number, text: string): string {
  const lines: string[] = []
  let at = 0
  while (text.length - at > Math.max(width, 1)) {
    if (text[at] === ' ') {
      at++
      continue
    }
    const before = text.lastIndexOf(' ', at + width)
    const end = before >= at ? before : text.indexOf(' ', at + width)
    if (end < 0) break
    lines.push(text.slice(at, end))
    at = end + 1
  }
  return [...lines, text.slice(at)].join('\n')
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
        (i > 0 && typeof value !== 'string' && typeof values[i - 1] !== 'string' ? ' ' : '') + formatValue(value),
    ),
    '',
  )

const escapeQuery = (text: string): string =>
  text.replace(/[^\w.~\ue000-]/gu, char =>
    char === ' '
      ? '+'
      : /[!'()*]/.test(char)
        ? `%${char.charCodeAt(0).toString(16).toUpperCase()}`
        : encodeURIComponent(char),
  )

export const STRING_FUNCTIONS: Functions = {
  print: define('a*', print),
  println: define('a*', values => `${values.map(formatValue).join(' ')}\n`),
  printf: define('sa*', printf),
  urlquery: define('a*', values => escapeQuery(print(values))),
  toString: define('a', toText),
  toStrings: define('a', value => stringsOf(toStrings(value))),
  quote: define('a*', values => present(values).map(quote).join(' ')),
  squote: define('a*', values =>
    present(values)
      .map(text => `'${text}'`)
      .join(' '),
  ),
  cat: define('a*', values => present(values).join(' ')),
  indent: define('is', indent),
  nindent: define('is', (count, text) => `\n${indent(count, text)}`),
  trim: define('s', text => text.trim()),
  trimAll: define('ss', trimAll),
  trimall: define('ss', trimAll),
  trimPrefix: define('ss', (prefix, text) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)),
  trimSuffix: define('ss', (suffix, text) =>
    text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text,
  ),
  trunc: define('is', (count, text) => (count < 0 ? sliceBytes(text, count) : sliceBytes(text, 0, count))),
  substr: define('iis', substring),
  repeat: define('is', repeat),
  replace: define('sss', (old, by, text) => join(old === '' ? ['', ...split('', text), ''] : splitText(text, old), by)),
  contains: define('ss', (part, text) => containsText(text, part)),
  hasPrefix: define('ss', (part, text) => text.startsWith(part)),
  hasSuffix: define('ss', (part, text) => text.endsWith(part)),
  lower: define('s', text => text.toLowerCase()),
  upper: define('s', text => text.toUpperCase()),
  title: define('s', text => text.replace(/(?<![\w\u0080-\uffff])./g, char => char.toUpperCase())),
  untitle: define('s', text => text.replace(/(?<!\S)\S/g, char => char.toLowerCase())),
  nospace: define('s', text => text.replace(/\s/g, '')),
  kebabcase: define('s', text => wordsOf(text).join('-').toLowerCase()),
  snakecase: define('s', text => wordsOf(text).join('_').toLowerCase()),
  camelcase: define('s', text =>
    (/[A-Z]{2}/.test(text) ? unsupported(`camelcase of "${text}"`) : wordsOf(text))
      .map(word => word.charAt(0).toUpperCase() + word.slice(1))
      .join(''),
  ),
  wrap: define('is', (width, text) => wrap(Math.max(width, 1), text)),
  plural: define('ssi', (singular, many, count) => (count === 1 ? singular : many)),
  join: define('sa', (separator, list) => join(toStrings(list), separator)),
  sortAlpha: define('a', list => stringsOf(isList(list) ? toStrings(list).sort() : [toText(list)])),
  splitList: define('ss', (separator, text) => stringsOf(split(separator, text))),
  split: define('ss', (separator, text) => numbered(split(separator, text))),
  splitn: define('sis', (separator, count, text) => numbered(split(separator, text, count))),
  base: define('s', baseName),
  dir: define('s', folderName),
  // Helm's result depends on the system that it runs on. These are those of Linux and macOS.
  osBase: define('s', baseName),
  osDir: define('s', folderName),
  osClean: define('s', cleanPath),
  clean: define('s', cleanPath),
  ext: define('s', path => /\.[^./]*$/.exec(path)?.[0] ?? ''),
  isAbs: define('s', path => path.startsWith('/')),
}

function folderName(path: string): string {
  return cleanPath(path.slice(0, path.lastIndexOf('/') + 1))
}
