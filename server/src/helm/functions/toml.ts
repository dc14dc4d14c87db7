/** Helm's functions for TOML. The output has the layout of BurntSushi/toml, because charts take checksums of it. */
import { parse, TomlError } from 'smol-toml'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { failAsUnsupported, failRendering, RenderError, spendCharacters, spendSteps } from '../model/failure.ts'
import { formatGoFloat, formatGoValue } from '../model/format.ts'
import {
  createDict,
  createList,
  type Dict,
  int64,
  isBytes,
  isDict,
  isList,
  sortedEntries,
  type Value,
} from '../model/value.ts'
import { defineFunction, type Functions } from './signature.ts'

const quoteString = (text: string): string => JSON.stringify(text).replaceAll('\x7f', '\\u007f')

const formatKey = (key: string): string => (/^[\w-]+$/.test(key) ? key : quoteString(key))

/** Returns the tables of a list that has nothing else. */
function tablesIn(value: Value): Dict[] | undefined {
  const values = isList(value) ? value.map(item => item.value) : []
  return values.length > 0 && values.every(isDict) ? values : undefined
}

const hasHeader = (value: Value): boolean => isDict(value) || tablesIn(value) !== undefined

/** Plain values come before tables, and nil is left out. */
function listEntries(table: Dict): [string, Value][] {
  if (table.isStruct) failAsUnsupported('a built-in object in toToml')
  const entries = sortedEntries(table).flatMap(([key, { value }]): [string, Value][] =>
    value === null ? [] : [[formatKey(key), value]],
  )
  return entries.sort(([, a], [, b]) => Number(hasHeader(a)) - Number(hasHeader(b)))
}

function formatInline(value: Value): string {
  spendCharacters(typeof value === 'string' ? 16 + value.length : 16)
  if (value === null) failRendering('toml: cannot encode array with nil element')
  if (isBytes(value)) failAsUnsupported('the content of a file in toToml')
  if (typeof value === 'string') return quoteString(value)
  if (typeof value === 'number')
    return formatGoFloat(value)
      .replace(/^-?\d+$/, '$&.0')
      .toLowerCase()
      .replace(/^\+/, '')
  if (!isList(value) && !isDict(value)) return formatGoValue(value)
  const parts = isList(value)
    ? value.map(item => formatInline(item.value))
    : listEntries(value).map(([key, item]) => `${key} = ${formatInline(item)}`)
  const text = parts.join(', ')
  spendCharacters(text.length)
  return isList(value) ? `[${text}]` : `{${text}}`
}

function writeTable(table: Dict, path: readonly string[], lines: string[]): void {
  function write(line: string, isAfterEmptyLine = false): void {
    spendCharacters(16 + 2 * path.length + line.length)
    if (isAfterEmptyLine && lines.length > 0) lines.push('\n')
    lines.push(`${'  '.repeat(path.length)}${line}\n`)
  }
  for (const [key, value] of listEntries(table)) {
    if (!hasHeader(value)) write(`${key} = ${formatInline(value)}`)
    for (const child of isDict(value) ? [value] : (tablesIn(value) ?? [])) {
      const name = [...path, key].join('.')
      write(isDict(value) ? `[${name}]` : `[[${name}]]`, !isDict(value) || path.length === 0)
      writeTable(child, [...path, key], lines)
    }
  }
}

function formatToml(value: Value): string {
  if (tablesIn(value)) failRendering('toml: top-level values must be Go maps or structs')
  if (!isDict(value)) return formatInline(value)
  const lines: string[] = []
  writeTable(value, [], lines)
  return lines.join('')
}

/** Helm returns the message of an error as the text. */
function formatTomlOrError(value: Value): string {
  if (value === null) failRendering('toToml cannot encode nil')
  try {
    return formatToml(value)
  } catch (error) {
    if (error instanceof RenderError && error.kind === 'failure') return error.message
    throw error
  }
}

function toHelmValue(parsed: unknown): Value {
  if (typeof parsed === 'bigint') return int64(parsed)
  if (typeof parsed === 'string' || typeof parsed === 'number' || typeof parsed === 'boolean') return parsed
  if (Array.isArray(parsed)) return createList(parsed.map(toHelmValue))
  // Like every time, a date is unknown.
  if (parsed instanceof Date) return PLACEHOLDER
  return new Map(Object.entries(parsed ?? {}).map(([key, value]) => [key, { value: toHelmValue(value) }]))
}

function parseToml(text: string): Value {
  spendSteps(text.length / 2)
  try {
    return toHelmValue(parse(text, { integersAsBigInt: true }))
  } catch (error) {
    if (error instanceof TomlError) return createDict({ Error: PLACEHOLDER })
    throw error
  }
}

export const TOML_FUNCTIONS: Functions = {
  toToml: defineFunction('a', formatTomlOrError),
  mustToToml: defineFunction('a', formatToml),
  fromToml: defineFunction('s', parseToml),
}
