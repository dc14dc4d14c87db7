/** Terraform's functions for strings. */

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

/** Terraform counts grapheme clusters, and Go maps some letters to another case than JavaScript. Both agree on ASCII. */
export const toAscii = (value: HclValue | undefined): string =>
  /\r\n|[^\0-\x7f\ue000]/.test(toText(value)) ? failAsUnsupported('this character') : toText(value)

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
  let next = 0
  const text = toText(template).replace(/%(.|$)/gs, (_, verb: string) => {
    spendSteps(1)
    return verb === '%' ? verb : formatVerb(verb || '%', args[next++])
  })
  return next < args.length ? failRendering('an argument is not used') : text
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
  if (separator === '') failAsUnsupported('an empty separator')
  // The parts are counted first, because they need much more memory than the text.
  for (let at = text.indexOf(separator); at >= 0; at = text.indexOf(separator, at + separator.length)) spendSteps(1)
  return text.split(separator)
}

function indent([spaces, text]: HclList): string {
  const count = toInteger(spaces)
  if (count < 0 || count > 1000) failAsUnsupported('this indentation')
  return joinTexts(`\n${' '.repeat(count)}`, splitText('\n', toText(text)))
}

function joinTexts(separator: string, texts: readonly string[]): string {
  spendCharacters(separator.length * texts.length)
  return texts.join(separator)
}

/** A search text between slashes is a regular expression. */
function replace(text: string, search: string, replacement: string): string {
  if (!/^\/.*\/$/s.test(search)) return joinTexts(replacement, splitText(search, text))
  if (replacement.includes('$')) failAsUnsupported('a reference to a group')
  const matches = [...findPatternMatches(search.slice(1, -1), text)]
  return joinTexts(
    replacement,
    [...matches, undefined].map((match, i) => text.slice(matches[i - 1]?.end, match?.start)),
  )
}

/** With groups, a match would be a list or a map. */
const listMatches = (pattern: string, text: string): HclList =>
  /\((?!\?:)/.test(pattern)
    ? failAsUnsupported('a group')
    : Array.from(findPatternMatches(pattern, text), ({ start, end }) => text.slice(start, end))

function substring([text, offset, length]: HclList): string {
  const [rest, count] = [toAscii(text).slice(toInteger(offset)), toInteger(length)]
  if (count === 0) failAsUnsupported('this range')
  return count < 0 ? rest : rest.slice(0, count)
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
  lower: ofTexts(text => toAscii(text).toLowerCase()),
  'provider::kubernetes::manifest_decode': ofTexts(decodeManifest),
  'provider::kubernetes::manifest_decode_multi': ofTexts(decodeManifests),
  tostring: ([value]) => (value === null ? null : toText(value)),
  trimspace: ofTexts(text => trimSpaceAtEnd(trimSpaceAtStart(text))),
  upper: ofTexts(text => toAscii(text).toUpperCase()),
  yamldecode: ofTexts(decodeYaml),
  yamlencode: ([value = null]) => encodeYaml(value),
}

export const TEXT_FUNCTIONS: Readonly<Record<string, HclFunction>> = {
  basename: ofTexts(path => path.split('/').findLast(Boolean) ?? failAsUnsupported('an empty path')),
  endswith: ofTexts((text, suffix) => text.endsWith(suffix)),
  formatlist: formatList,
  regex: ofTexts((pattern, text) => listMatches(pattern, text)[0] ?? failRendering('the pattern does not match')),
  regexall: ofTexts((pattern, text) => withItemType(listMatches(pattern, text), '')),
  replace: ofTexts(replace),
  split: ofTexts((separator, text) => withItemType(splitText(separator, text), '')),
  startswith: ofTexts((text, prefix) => text.startsWith(prefix)),
  strcontains: ofTexts((text, part) => text.includes(part)),
  substr: substring,
  trimprefix: ofTexts((text, prefix) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)),
  trimsuffix: ofTexts((text, suffix) => (text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text)),
}
