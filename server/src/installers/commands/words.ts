/** Expands the words of a shell command. */

import type { ParameterExpansionPart, ParsedScript, Word, WordPart } from 'unbash'
import { fileNameOfPath } from '../../base/file-names.ts'
import type { Scope } from './scope.ts'
import { isKnown } from './symbols.ts'

export interface WordContext {
  scope: Scope
  /** The items of a variable or a positional parameter. */
  read(name: string): readonly string[]
  /** The output of a command substitution, if it is known. */
  capture(script: ParsedScript): string | undefined
}

/** Separates words. No argument of a program can contain it. */
const BREAK = '\0'
/** Keeps a word such as "" from being dropped. */
const QUOTED = '\x01'

export const dirname = (path: string): string =>
  /\/[\w.\ue010\ue011-]*\w\/?$/.test(path) ? path.replace(/\/[^/]+\/?$/, '') : `${path}/..`

function applyOperation(part: ParameterExpansionPart, value: string, context: WordContext): string | undefined {
  const { operation, parameter } = part
  const { symbols } = context.scope
  if (operation?.type === 'Remove' && operation.operand.text === '/*' && operation.operator === '%')
    return dirname(value)
  if (
    operation?.type === 'Remove' &&
    operation.operand.text === '*/' &&
    operation.operator === '##' &&
    /\/[\w.-]+$/.test(value)
  )
    return fileNameOfPath(value)
  if (operation?.type === 'Remove' && operation.operator === '%' && operation.operand.text === '/')
    return value.replace(/\/$/, '')
  if (operation?.type !== 'Default') return undefined
  if (operation.operator.endsWith('?')) return value
  const isEmpty = value === '' && operation.operator.startsWith(':')
  const unknown = symbols.sole(value)
  const operand = expandText(operation.operand, context)
  if (operation.operator.endsWith('+')) {
    if (!unknown) return isEmpty ? '' : operand
    // This idiom expands an array that may be empty.
    if (operand === value) return value
    return symbols.create({
      key: `{${symbols.describe(operand)}|}`,
      title: unknown.title,
      name: parameter,
      branches: [operand, ''],
    })
  }
  const hasNoDefault = unknown && !unknown.fallback && !unknown.branches
  const kept = hasNoDefault ? symbols.create({ ...unknown, fallback: operand }) : value
  const result = isEmpty ? operand : kept
  if (operation.operator.endsWith('=')) context.scope.set(parameter, result)
  return result
}

function selectItems(items: readonly string[], index: string): string | undefined {
  if (index === '@' || index === '*') return items.join(index === '@' ? BREAK : ' ')
  // An unknown item can stand for several.
  return index === '0' || items.every(isKnown) ? items[Number(index)] : undefined
}

function expandParameter(part: ParameterExpansionPart, context: WordContext): string {
  const items = context.read(part.parameter)
  const index = part.index?.text ?? (/^[@*]$/.test(part.parameter) ? part.parameter : '0')
  const value = part.prefix ? undefined : selectItems(items, index)
  const result = value !== undefined && part.operation ? applyOperation(part, value, context) : value
  return (
    result ?? context.scope.symbols.computed(`${part.text} ${items.join(' ')}`, `$${part.parameter}`, part.parameter)
  )
}

function expandPart(part: WordPart, context: WordContext, isSplit: boolean): string {
  const split = (text: string): string => (isSplit ? text.replace(/\s+/g, BREAK) : text)
  const { symbols } = context.scope
  switch (part.type) {
    case 'Literal':
    case 'Glob':
      return part.value
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return QUOTED + part.value
    case 'DoubleQuoted':
    case 'LocaleString': {
      const text = part.parts.map(child => expandPart(child, context, false)).join('')
      return part.text.includes('@') ? text : QUOTED + text
    }
    case 'SimpleExpansion': {
      const name = part.text.slice(1)
      return split(selectItems(context.read(name), /^[@*]$/.test(name) ? name : '0') ?? '')
    }
    case 'ParameterExpansion':
      return split(symbols.budget.nest(() => expandParameter(part, context)))
    case 'ProcessSubstitution':
      return (/\bhelm\b/i.test(part.text) && part.script && context.capture(part.script)) || symbols.computed(part.text)
    case 'CommandExpansion':
      return split((part.script && context.capture(part.script)) ?? symbols.computed(part.text))
    case 'BraceExpansion':
      return part.parts ? part.parts.map(child => expandPart(child, context, isSplit)).join('') : part.text
    default:
      return symbols.computed(part.text)
  }
}

function expand(word: Word, context: WordContext, isSplit: boolean): string {
  const text = word.parts?.map(part => expandPart(part, context, isSplit)).join('') ?? word.value
  context.scope.symbols.budget.spend(1)
  return context.scope.symbols.limit(text)
}

/** Expands a word without splitting it, as in an assignment. */
export const expandText = (word: Word, context: WordContext): string =>
  expand(word, context, false).replaceAll(QUOTED, '').replaceAll(BREAK, ' ')

export const expandWords = (word: Word, context: WordContext): string[] =>
  expand(word, context, true)
    .split(BREAK)
    .filter(text => text !== '')
    .map(text => text.replaceAll(QUOTED, ''))
