import { findNearestWord } from '../../../../kubernetes/nearest.ts'
import { deref, fieldOf } from '../../../../yaml/fields.ts'
import { parseDocument } from '../../../../yaml/parse/parse-document.ts'
import { formatShortList, joinShortList, unquoted } from '../../../shared/quoting.ts'
import type { ValueSyntax } from './value-syntax.ts'

/** Why a value is not valid. */
interface ValueProblem {
  /** The valid values, for a sentence. */
  takes: string
  /** The invalid part; undefined if the whole value is. */
  odd?: string
  /** A more specific reason. */
  why?: string
  /** The intended value, if it is clear. */
  better?: string
}

export function findAnnotationValueProblem(text: string, syntax: ValueSyntax): ValueProblem | undefined {
  switch (syntax.type) {
    case 'choice':
      return syntax.of.includes(text) ? undefined : choiceProblem(text, syntax.of)
    case 'integer':
      return integerProblem(text, syntax)
    case 'list':
      return listProblem(text, syntax)
    case 'options':
      return optionsProblem(text, syntax)
    case 'pattern':
      return syntax.matches.test(text) ? undefined : patternProblem(text, syntax)
    case 'json':
      return jsonProblem(text, syntax.kind)
  }
}

const choiceWords = (of: readonly string[]): string => joinShortList(of, 'or', word => `"${word}"`)

function choiceProblem(text: string, of: readonly string[]): ValueProblem {
  const better = of.find(word => word === text.trim().toLowerCase()) ?? findNearestWord(text.trim(), of)
  return { takes: choiceWords(of), ...(better !== undefined && { better }) }
}

type Of<Type extends ValueSyntax['type']> = Extract<ValueSyntax, { type: Type }>

function integerProblem(text: string, { least, most }: Of<'integer'>): ValueProblem | undefined {
  const isNumber = /^[-+]?\d{1,15}$/.test(text)
  const value = Number(text)
  const isRight = isNumber && value >= (least ?? value) && value <= (most ?? value)
  if (isRight) return undefined
  const range = formatRangeSuffix(least, most)
  const inner = /^\s*([-+]?\d{1,15})\s*s?\s*$/.exec(text)?.[1]
  const better = !isNumber && inner !== undefined && !integerProblem(inner, { type: 'integer', least, most })
  return { takes: `a whole number${range}`, ...(better && { better: inner }) }
}

function formatRangeSuffix(least: number | undefined, most: number | undefined): string {
  if (most !== undefined) return ` from ${least} to ${most}`
  return least === undefined ? '' : ` of at least ${least}`
}

/**
 * Validates an annotation whose value is a list. Reports the first invalid item, with a corrected value if possible.
 */
function listProblem(
  text: string,
  { of: validItems, separator, gone: replacements = {} }: Of<'list'>,
): ValueProblem | undefined {
  const items = text.split(separator).map(item => item.trim())
  const invalidItem = items.find(item => !validItems.includes(item))
  if (invalidItem === undefined) return undefined
  const correctedItems = items.map(item =>
    validItems.includes(item) ? item : (replacements[item] ?? sameWord(item, validItems)),
  )
  const canCorrectAll = correctedItems.every(item => item !== undefined && item !== '')
  return {
    takes: `a list of ${joinShortList(validItems, 'and', unquoted)}`,
    odd: invalidItem,
    ...(canCorrectAll && { better: [...new Set(correctedItems)].join(separator) }),
  }
}

const sameWord = (word: string, of: readonly string[]): string | undefined =>
  of.find(known => known.toLowerCase() === word.toLowerCase()) ?? findNearestWord(word, of)

/**
 * Validates an annotation of the form "A=true,B=false". Reports the first invalid option, with a corrected value if
 * possible.
 */
function optionsProblem(text: string, { of: valuesByOption }: Of<'options'>): ValueProblem | undefined {
  const options = text.split(',').map(option => option.trim())
  const invalidOption = options.find(option => !isOption(option, valuesByOption))
  if (invalidOption === undefined) return undefined
  const name = invalidOption.split('=')[0]?.trim() ?? ''
  const intendedName = sameWord(name, Object.keys(valuesByOption))
  const values = intendedName === undefined ? undefined : valuesByOption[intendedName]
  const expectedText =
    intendedName === undefined
      ? `a list of ${formatShortList(Object.keys(valuesByOption), unquoted)}`
      : joinShortList(values?.map(value => optionOf(intendedName, value)) ?? [], 'or', unquoted)
  const correctedOptions = options.map(option =>
    isOption(option, valuesByOption) ? option : correctOption(option, valuesByOption),
  )
  return {
    takes: expectedText,
    odd: invalidOption,
    ...(correctedOptions.every(option => option !== undefined) && { better: correctedOptions.join(',') }),
  }
}

const optionOf = (name: string, value: string): string => (value === '' ? name : `${name}=${value}`)

const isOption = (option: string, of: Of<'options'>['of']): boolean =>
  Object.entries(of).some(([name, values]) => values.some(value => optionOf(name, value) === option))

/** The option with the correct case: the name as defined, the value in lowercase. */
function correctOption(option: string, of: Of<'options'>['of']): string | undefined {
  const [written = '', value = ''] = option.split('=').map(part => part.trim())
  const name = sameWord(written, Object.keys(of))
  const right = name && of[name]?.find(known => known === value.toLowerCase())
  return name !== undefined && right !== undefined ? optionOf(name, right) : undefined
}

function patternProblem(text: string, { matches, words, hint }: Of<'pattern'>): ValueProblem {
  const why = hint?.(text.trim())
  const trimmed = text.trim()
  return {
    takes: words,
    ...(why !== undefined && { why }),
    ...(trimmed !== text && matches.test(trimmed) && { better: trimmed }),
  }
}

function jsonProblem(text: string, kind: string): ValueProblem | undefined {
  const { root, problems } = parseDocument(text, { format: 'json' })
  const object = deref(root)
  const kindNode = object?.type === 'mapping' ? deref(fieldOf(object, 'kind')?.value) : undefined
  const isRight = problems.length === 0 && kindNode?.type === 'scalar' && kindNode.value === kind
  if (isRight) return undefined
  return { takes: `JSON of kind ${kind}`, ...(problems.length > 0 && { why: 'this is not valid JSON' }) }
}
