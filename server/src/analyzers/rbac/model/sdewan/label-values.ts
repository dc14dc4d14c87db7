import { isMatchAllPattern } from './pattern.ts'

/** Why no label value can match a pattern of the annotation. */
export type ValueFault =
  | { type: 'empty' | 'blanks' | 'too long' | 'ends' }
  /** "label=value", "label: value", or several values in one string. */
  | { type: 'selector'; value: string }
  | { type: 'list'; values: string[]; separator: 'comma' | 'pipe' | 'semicolon' }
  | { type: 'character'; character: string }

/** The maximum length of a label value. */
const MAX_LABEL_LENGTH = 63

/**
 * Returns why a pattern can match no label value, or undefined if it can match. Label values have letters, digits and
 * "-_.", with a letter or digit at both ends.
 */
export function findBucketValueFault(pattern: string): ValueFault | undefined {
  if (isMatchAllPattern(pattern)) return undefined
  const trimmed = pattern.trim()
  if (trimmed === '') return { type: pattern === '' ? 'empty' : 'blanks' }
  const listFault = listIn(trimmed)
  if (listFault) return listFault
  const selectorValue = /^[^=:]*(?:==?|:)\s*(.*)$/s.exec(trimmed)?.[1]
  if (selectorValue !== undefined && !/[=:]/.test(selectorValue) && findBucketValueFault(selectorValue) === undefined)
    return { type: 'selector', value: selectorValue }
  if (trimmed !== pattern) return { type: 'blanks' }
  const invalidCharacter = [...pattern].find(character => !/[A-Za-z0-9._*?-]/.test(character))
  if (invalidCharacter !== undefined) return { type: 'character', character: invalidCharacter }
  if (pattern.replaceAll('*', '').length > MAX_LABEL_LENGTH) return { type: 'too long' }
  return /^[-._]|[-._]$/.test(pattern) ? { type: 'ends' } : undefined
}

const SEPARATORS = [
  [',', 'comma'],
  ['|', 'pipe'],
  [';', 'semicolon'],
] as const

/** Detects several label values in one string, such as "a,b". */
function listIn(text: string): ValueFault | undefined {
  const separatorEntry = SEPARATORS.find(([separator]) => text.includes(separator))
  if (!separatorEntry) return undefined
  const values = text
    .split(separatorEntry[0])
    .map(value => value.trim())
    .filter(value => value !== '')
  return values.every(value => findBucketValueFault(value) === undefined)
    ? { type: 'list', values, separator: separatorEntry[1] }
    : { type: 'character', character: separatorEntry[0] }
}
