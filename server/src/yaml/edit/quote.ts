/** The quoting style of a YAML string. */
export type Quote = 'plain' | 'single' | 'double'

const BOOLEANS = ['y', 'n', 'yes', 'no', 'on', 'off', 'true', 'false']
const NULLS = ['null', '~']
const FLOATS = ['.inf', '+.inf', '-.inf', '.nan']
/** The merge key, the default key and the end of a document. */
const MARKERS = ['<<', '=', '...']

/** Words that YAML 1.1 or 1.2 parsers do not read as a string; compared in lowercase. */
const WORDS: ReadonlySet<string> = new Set([...BOOLEANS, ...NULLS, ...FLOATS, ...MARKERS])

/**
 * Numbers in YAML 1.1 and 1.2, including base 60 and dates. go-yaml v2 reads fewer of them, but other parsers may not.
 */
const NUMBERS: readonly RegExp[] = [
  /^[-+]?0[xob][0-9a-f_]*$/,
  /^[-+]?[0-9_]*(?:\.[0-9_]*)?(?:e[-+]?[0-9]+)?$/,
  /^[-+]?[0-9][0-9_:.-]*$/,
  /^[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}[t ]/,
]

/** Characters that cannot start a plain scalar, at least in some places. */
const INDICATORS = '-?:,[]{}#&*!|>\'"%@`'

/**
 * Characters that a quoted string has to escape: control characters, line breaks that YAML folds, and the byte order
 * mark.
 */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters to find
const UNPRINTABLE = /[\u0000-\u001f\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/

/** The string can be written without quotes: go-yaml v2 and YAML 1.2 parsers read the same string. */
export function canBePlain(text: string, inFlow: boolean): boolean {
  if (text === '' || text.trim() !== text || UNPRINTABLE.test(text)) return false
  if (INDICATORS.includes(text.charAt(0))) return false
  if (/:(?:\s|$)|\s#/.test(text)) return false
  // go-yaml also ends a word in brackets at a question mark.
  if (inFlow && /[,?[\]{}]/.test(text)) return false
  return !resolvesToNonString(text.toLowerCase())
}

const resolvesToNonString = (word: string): boolean => WORDS.has(word) || NUMBERS.some(number => number.test(word))

/** The string in the requested style, or in the most similar one that preserves it. */
export function formatScalar(text: string, wanted: Quote, inFlow: boolean): string {
  if (wanted === 'plain' && canBePlain(text, inFlow)) return text
  if (wanted === 'single' && !UNPRINTABLE.test(text)) return `'${text.replaceAll("'", "''")}'`
  return doubleQuoted(text)
}

/** A string that JSON and YAML parsers read alike. */
export const doubleQuoted = (text: string): string =>
  JSON.stringify(text).replace(/[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g, escapeCode)

const escapeCode = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`
