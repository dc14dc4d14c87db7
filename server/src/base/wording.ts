import { DISPLAY_LIMITS } from './limits.ts'

/** `"a"`, `"a" or "b"`, `"a", "b" or "c"`. */
export const quotedOr = (words: readonly string[]): string => joinWords(words.map(quote), 'or')

/** `"a"`, `"a" and "b"`, `"a", "b" and "c"`. */
export const quotedAnd = (words: readonly string[]): string => joinWords(words.map(quote), 'and')

/** `a`, `a or b`, `a, b or c`. */
export const listOr = (words: readonly string[]): string => joinWords(words, 'or')

/** `a`, `a and b`, `a, b and c`. */
export const listAnd = (words: readonly string[]): string => joinWords(words, 'and')

const quote = (word: string): string => `"${word}"`

function joinWords(words: readonly string[], last: string): string {
  if (words.length < 2) return words.join('')
  return `${words.slice(0, -1).join(', ')} ${last} ${words.at(-1)}`
}

/** The text with a capital letter at its start. */
export const capitalize = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1)

export const uncapitalize = (text: string): string => text.slice(0, 1).toLowerCase() + text.slice(1)

/** At most `length` characters of a text that can be very long. */
export const truncate = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length - 1)}…` : text

/** Lines of at most this length, unless a word is longer. */
export function wrapWords(text: string, length: number): string[] {
  const lines: string[] = []
  for (const word of text.split(/\s+/)) {
    const last = lines.at(-1)
    if (last !== undefined && last.length + word.length < length) lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines
}

/** Formats ascending 0-based indexes as 1-based ranges: "4", "4 to 13", "4, 6 and 9 to 12". */
export function formatIndexRanges(indexes: readonly number[]): string {
  const runs: { from: number; to: number }[] = []
  for (const index of indexes) {
    const last = runs.at(-1)
    if (last?.to === index) last.to = index + 1
    else runs.push({ from: index + 1, to: index + 1 })
  }
  return listAnd(runs.flatMap(({ from, to }) => formatRun(from, to)))
}

function formatRun(from: number, to: number): string[] {
  if (to - from > 1) return [`${from} to ${to}`]
  return from === to ? [`${from}`] : [`${from}`, `${to}`]
}

/** "1 rule", "2 rules", "2 entries" */
export function formatQuantity(count: number, noun: string): string {
  if (count === 1) return `1 ${noun}`
  return /[^aeiou]y$/.test(noun) ? `${count} ${noun.slice(0, -1)}ies` : `${count} ${noun}s`
}

/** "50,000". `toLocaleString` would load the data of locales, which slows the start. */
export const formatCount = (count: number): string => String(count).replace(/\B(?=(?:\d{3})+$)/g, ',')

/** For a sentence in a reason, which gets its period when it is shown. */
export const withoutPeriod = (sentence: string): string => sentence.replace(/\.$/, '')

/** "5 more", "1 more rule". Every list that is shortened ends with these words. */
export const formatMore = (count: number, noun?: string): string =>
  noun === undefined ? `${count} more` : formatQuantity(count, `more ${noun}`)

/** Controls when a list is truncated, and to how many items. */
export interface ListLimit {
  /** The longest list that is shown in full. */
  most: number
  /** The items that a longer list keeps. Default: `most`. */
  kept?: number
  /** The noun after the count, as in "5 more rules". */
  noun?: string | undefined
}

/** For the names in a sentence. */
export const NAMES_LIMIT: ListLimit = { most: DISPLAY_LIMITS.names, kept: DISPLAY_LIMITS.names - 2 }

/** For the parts of a sentence that have several words each. */
export const PHRASES_LIMIT: ListLimit = { most: DISPLAY_LIMITS.names, kept: DISPLAY_LIMITS.names - 1 }

/** For a list in a hover or a line of output. */
export const ITEMS_LIMIT: ListLimit = { most: DISPLAY_LIMITS.items }

/** The items to show, and "5 more" if there are others. */
export function cutList<T>(
  items: readonly T[],
  { most, kept = most, noun }: ListLimit,
): { shown: readonly T[]; more: string | undefined } {
  if (items.length <= most) return { shown: items, more: undefined }
  return { shown: items.slice(0, kept), more: formatMore(items.length - kept, noun) }
}

/** The first texts, with "5 more" as the last item. */
export function shortenList(texts: readonly string[], limit: ListLimit): readonly string[] {
  const { shown, more } = cutList(texts, limit)
  return more === undefined ? shown : [...shown, more]
}

/** "a, b" becomes "a, b and 5 more" if something is left out. */
export const appendMore = (listed: string, more: string | undefined): string =>
  more === undefined ? listed : `${listed} and ${more}`

/** "a, b, c", or "a, b and 5 more". Only the texts that are shown are converted with `format`. */
export function listFirstTexts(texts: readonly string[], limit: ListLimit, format = (text: string) => text): string {
  const { shown, more } = cutList(texts, limit)
  return appendMore(shown.map(text => format(text)).join(', '), more)
}

/** `listFirstTexts` for the names in a sentence. */
export const listFirstNames = (names: readonly string[], format?: (name: string) => string): string =>
  listFirstTexts(names, NAMES_LIMIT, format)

/** Shows template variables and placeholders in a text as an ellipsis: "app-{{name}}" becomes "app-…". */
export const elideVariables = (text: string): string => text.replace(/\{\{.*?\}\}|\ue000/g, '…')
