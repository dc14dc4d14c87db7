/** Terraform's functions for strings. */

import { decodeBase64 } from '../../../base/base64.ts'
import { encodeBase64, sha256Hex } from '../../../helm/functions/encodings.ts'
import { findPatternMatches } from '../../../helm/functions/pattern.ts'
import { failAsUnsupported, failRendering, spendCharacters, spendSteps } from '../../../helm/model/failure.ts'
import { yamlToJson } from '../../../yaml/parse/to-json.ts'
import { encodeJson, encodeYaml } from './encode.ts'
import { trimSpaceAtEnd, trimSpaceAtStart } from './templates.ts'
import { withItemType } from './unify.ts'
import {
  fromJson,
  type HclList,
  type HclValue,
  isHclList,
  isHclMap,
  isHclSet,
  isUnknown,
  toHclList,
  toInteger,
  toText,
} from './values.ts'

export type HclFunction = (args: HclList) => HclValue

const ofTexts =
  (work: (a: string, b: string, c: string) => HclValue): HclFunction =>
  args => {
    if (args.length !== work.length) failRendering('the number of arguments is wrong')
    const [a = '', b = '', c = ''] = args.map(toText)
    return work(a, b, c)
  }

function listCodePoints(text: string): string[] {
  spendSteps(text.length / 2)
  return [...text]
}

/** Terraform counts grapheme clusters. Text in which one can have several code points is not supported. */
export function listCharacters(text: string): string[] {
  if (
    /\r\n|[\p{M}\p{Cf}\p{Emoji_Modifier}\p{Regional_Indicator}\u0d4e\u0e33\u0eb3\u1100-\u11ff\uff9e\uff9f]/u.test(text)
  )
    failAsUnsupported('a combined character')
  return listCodePoints(text)
}

/** Go maps each character to exactly one, so "ß" does not become "SS". */
const mapCase = (convert: (text: string) => string): HclFunction =>
  ofTexts(text => {
    const characters = listCodePoints(text).map(convert)
    return characters.join('').length === text.length ? characters.join('') : failAsUnsupported('this character')
  })

function formatVerb(verb: string, value: HclValue | undefined): string {
  if (!'svqd'.includes(verb)) failAsUnsupported('this format')
  if (verb === 'q') return encodeJson(toText(value))
  if (verb === 's' || isUnknown(value)) return toText(value)
  if (verb === 'd') return toText(toInteger(value))
  // Go prints small and large numbers with an exponent.
  const isPlain = typeof value !== 'number' || value === 0 || (Math.abs(value) >= 1e-4 && Math.abs(value) < 1e6)
  return isPlain && typeof value !== 'object' ? toText(value) : failAsUnsupported('this format')
}

function format([template, ...args]: HclList): string {
  let [next, last] = [0, 0]
  const text = toText(template).replace(/%(?:\[(\d+)\])?(.|$)/gs, (_, position: string | undefined, verb: string) => {
    spendSteps(1)
    if (verb === '%') return '%'
    next = position === undefined ? next + 1 : Number(position)
    last = Math.max(last, next)
    return formatVerb(verb || '%', args[next - 1])
  })
  return last < args.length ? failRendering('an argument is not used') : text
}

function formatList([template = null, ...args]: HclList): HclList {
  const columns = args.map(arg => (isHclList(arg) || isHclSet(arg) ? toHclList(arg) : undefined))
  const [length = 1, otherLength] = new Set(columns.flatMap(column => column?.length ?? []))
  if (otherLength !== undefined) failRendering('the lists differ in length')
  spendSteps(length * args.length)
  const formatRow = (row: number) =>
    format([template, ...args.map((arg, i) => (columns[i] ? (columns[i][row] ?? null) : arg))])
  return withItemType(
    Array.from({ length }, (_, row) => formatRow(row).normalize()),
    '',
  )
}

function splitText(separator: string, text: string): string[] {
  if (separator === '') return listCodePoints(text)
  // The parts are counted first, because they need much more memory than the text.
  for (let at = text.indexOf(separator); at >= 0; at = text.indexOf(separator, at + separator.length)) spendSteps(1)
  return text.split(separator)
}

function indent([spaces, text]: HclList): string {
  const count = toInteger(spaces)
  if (count < 0 || count > 1000) failAsUnsupported('this indentation')
  return joinTexts(`\n${' '.repeat(count)}`, splitText('\n', toText(text)))
}

/** Only for a path that is already clean, apart from a leading "./". */
function dirname(path: string): string {
  const relative = path.replace(/^\.\//, '')
  if (/\/\/|^\.\/|\/\.\.?(?:\/|$)/.test(relative.replace(/^(?:\.\.\/)+/, '')) || path.startsWith('.//'))
    failAsUnsupported('this path')
  const end = relative.lastIndexOf('/')
  return end < 0 ? '.' : relative.slice(0, end) || '/'
}

const title = (text: string): string =>
  /[^\0-\x7f]/.test(text) ? failAsUnsupported('this character') : text.replace(/\b[a-z]/g, char => char.toUpperCase())

function decodeBase64Text(text: string): string {
  spendSteps(text.length / 2)
  const decoded = decodeBase64(text) ?? failRendering('the base64 is invalid')
  // The decoder replaces invalid UTF-8, and drops a byte order mark.
  return decoded.includes('\ufffd') || text.startsWith('77u/') ? failAsUnsupported('this text') : decoded
}

function joinTexts(separator: string, texts: readonly string[]): string {
  spendCharacters(separator.length * texts.length)
  return texts.join(separator)
}

/** A search text between slashes is a regular expression. */
function replace(text: string, search: string, replacement: string): string {
  if (search === '') failAsUnsupported('an empty search text')
  if (!/^\/.*\/$/s.test(search)) return joinTexts(replacement, splitText(search, text))
  let [result, end] = ['', 0]
  for (const match of findPatternMatches(search.slice(1, -1), text)) {
    const expanded = toText(replacement).replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (_, inBraces, bare) =>
      (inBraces ?? bare) === undefined ? '$' : toText(match.group(inBraces ?? bare)),
    )
    result += text.slice(end, match.start) + toText(expanded)
    end = match.end
  }
  return result + text.slice(end)
}

/** With groups, a match is a list, or a map if they have names. */
function listMatches(pattern: string, text: string): HclList {
  if (/\\Q|\[[^\]]{0,1000}\[|\[\^?\]/.test(pattern)) failAsUnsupported('this pattern')
  const groups = [...pattern.matchAll(/\\.|\[(?:\\.|[^\]\\])*\]?|(\((?:\?P?<(\w+)>|(?!\?)))/gs)].filter(
    ([, group]) => group,
  )
  const names = groups.flatMap(([, , name]) => name ?? [])
  if (names.length > 0 && names.length < groups.length) failRendering('named and unnamed groups are mixed')
  return Array.from(findPatternMatches(pattern, text), ({ start, end, group }): HclValue => {
    spendSteps(groups.length)
    // An unmatched group is null, and cannot be told from an empty group here.
    const parts = groups.map((_, i) => group(String(i + 1)) || failAsUnsupported('an empty group'))
    if (groups.length === 0) return text.slice(start, end)
    return names.length === 0 ? parts : new Map(names.map((name, i) => [name, parts[i] ?? null]))
  })
}

function substring([text, offset, length]: HclList): string {
  const [characters, start, count] = [listCharacters(toText(text)), toInteger(offset), toInteger(length)]
  if (start < 0 && count === 0) failAsUnsupported('this range')
  return characters
    .slice(start)
    .slice(0, count < 0 ? undefined : count)
    .join('')
}

function trim(text: string, characters: string): string {
  const chars = listCodePoints(text)
  const removed = new Set(characters)
  const isKept = (char: string) => !removed.has(char)
  return chars.slice(chars.findIndex(isKept), chars.findLastIndex(isKept) + 1).join('')
}

/** Terraform's YAML differs from that of Kubernetes in tags, dates and unusual numbers, such as 010 and 1_000. */
const UNUSUAL_SCALAR =
  /(?:^|[:,-] |[[{,])[ \t]{0,200}(?:!|[-+]?(?:0[\dbox][\da-f_]*|\d+_[\d_.]*|\.inf|\.nan|\d{4}-\d\d?-\d\d?(?:[t ][\d:.z+-]+)?)(?=[ \t]*(?:$|[,\]}#])|: ))/im

function decodeDocuments(text: string): HclList {
  spendSteps(text.length)
  const result = yamlToJson(text)
  return 'error' in result ? failAsUnsupported('this YAML') : result.values.map(fromJson)
}

function decodeYaml(text: string): HclValue {
  const [value = null, ...others] = decodeDocuments(text)
  // An empty text is an error, and the key 1.0 is not converted in the same way.
  const isUnusual = others.length > 0 || (value === null && !text.includes('null')) || /^[ \t]*\d+\.\d*:/m.test(text)
  return isUnusual || UNUSUAL_SCALAR.test(text) ? failAsUnsupported('this YAML') : value
}

/** The provider rejects a document that is not an object of Kubernetes. */
function decodeManifests(text: string): HclList {
  const documents = decodeDocuments(text).filter(document => document !== null)
  const isObject = (value: HclValue) =>
    isHclMap(value) && ['apiVersion', 'kind', 'metadata'].every(key => value.has(key))
  return documents.every(isObject) ? documents : failAsUnsupported('this manifest')
}

function decodeManifest(text: string): HclValue {
  const [first, second] = decodeManifests(text)
  return first && !second ? first : failAsUnsupported('this manifest')
}

function decodeJson(text: string): HclValue {
  spendSteps(text.length / 2)
  if (/\.\d{16}/.test(text)) failAsUnsupported('this number')
  try {
    return fromJson(JSON.parse(text))
  } catch (error) {
    if (error instanceof SyntaxError) failRendering('the JSON is invalid')
    throw error
  }
}

/** These keep the known parts of a string whose other parts are placeholders. */
export const PATTERN_FUNCTIONS: Readonly<Record<string, HclFunction>> = {
  chomp: ofTexts(text => text.replace(/(?<![\r\n])[\r\n]+$/, '')),
  format,
  indent,
  join: ([separator, ...lists]) => joinTexts(toText(separator), lists.flatMap(toHclList).map(toText)),
  jsondecode: ofTexts(decodeJson),
  jsonencode: ([value = null]) => encodeJson(value),
  lower: mapCase(text => text.toLowerCase()),
  'provider::kubernetes::manifest_decode': ofTexts(decodeManifest),
  'provider::kubernetes::manifest_decode_multi': ofTexts(decodeManifests),
  tostring: ([value]) => (value === null ? null : toText(value)),
  trimspace: ofTexts(text => trimSpaceAtEnd(trimSpaceAtStart(text))),
  upper: mapCase(text => text.toUpperCase()),
  yamldecode: ofTexts(decodeYaml),
  yamlencode: ([value = null]) => encodeYaml(value),
}

export const TEXT_FUNCTIONS: Readonly<Record<string, HclFunction>> = {
  base64decode: ofTexts(decodeBase64Text),
  base64encode: ofTexts(encodeBase64),
  basename: ofTexts(path => path.split('/').findLast(Boolean) ?? failAsUnsupported('an empty path')),
  dirname: ofTexts(dirname),
  endswith: ofTexts((text, suffix) => text.endsWith(suffix)),
  formatlist: formatList,
  regex: ofTexts((pattern, text) => listMatches(pattern, text)[0] ?? failRendering('the pattern does not match')),
  regexall: ofTexts((pattern, text) =>
    withItemType(listMatches(pattern, text), pattern.includes('(') ? undefined : ''),
  ),
  replace: ofTexts(replace),
  sha256: ofTexts(sha256Hex),
  split: ofTexts((separator, text) => withItemType(splitText(separator, text), '')),
  startswith: ofTexts((text, prefix) => text.startsWith(prefix)),
  strcontains: ofTexts((text, part) => text.includes(part)),
  substr: substring,
  title: ofTexts(title),
  trim: ofTexts(trim),
  trimprefix: ofTexts((text, prefix) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)),
  trimsuffix: ofTexts((text, suffix) => (text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text)),
}
