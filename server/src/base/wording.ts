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

/** Ascending indexes as people count: "4", "4 to 13", "4, 6 and 9 to 12". */
export function formatIndexRanges(indexes: readonly number[]): string {
  const runs: { from: number; to: number }[] = []
  for (const index of indexes) {
    const last = runs.at(-1)
    if (last?.to === index) last.to = index + 1
    else runs.push({ from: index + 1, to: index + 1 })
  }
  return listAnd(
    runs.flatMap(({ from, to }) =>
      to - from > 1 ? [`${from} to ${to}`] : from === to ? [`${from}`] : [`${from}`, `${to}`],
    ),
  )
}

/** "1 rule", "2 rules" */
export const countInWords = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

/** "50,000". `toLocaleString` would load the data of locales, which slows the start. */
export const formatCount = (count: number): string => String(count).replace(/\B(?=(?:\d{3})+$)/g, ',')

/** A message about "these files", for objects that are read from another source, such as "the cluster". */
export const replaceSourceWording = (message: string, source: string): string =>
  source === 'these files'
    ? message
    : message.replace(/(?:(T)|t)hese files(?:( only)?( have))?/g, (_, isFirst, only = '', have) => {
        return `${isFirst ? capitalize(source) : source}${only}${have ? ' has' : ''}`
      })

/** For a sentence in a reason, which gets its period when it is shown. */
export const withoutPeriod = (sentence: string): string => sentence.replace(/\.$/, '')

/** "a, b, c", or "a, b and 5 more". Only the names that are shown are converted with `inWords`. */
export function listFirstNames(names: readonly string[], inWords = (name: string) => name): string {
  if (names.length <= DISPLAY_LIMITS.names) return names.map(inWords).join(', ')
  const first = names.slice(0, DISPLAY_LIMITS.names - 2).map(inWords)
  return `${first.join(', ')} and ${names.length - first.length} more`
}
