/**
 * The webhook's own matcher for keys and label values: `*` matches any characters, `?` exactly one, and anything else
 * itself; anchored at both ends, by rune, case-sensitive. The original backtracks from every star; here only
 * from the last one, so that the cost is at most |pattern| x |text|.
 */
export function matchesBucketPattern(pattern: string, text: string): boolean {
  if (!isBucketPattern(pattern)) return pattern === text
  const runes = [...pattern]
  const letters = [...text]
  let at = 0
  let star = -1
  /** The end of the part that the last star matches. */
  let reached = 0
  for (let i = 0; i < letters.length; ) {
    if (runes[at] === '*') {
      star = at++
      reached = i
    } else if (runes[at] === '?' || (at < runes.length && runes[at] === letters[i])) {
      at++
      i++
    } else {
      if (star < 0) return false
      at = star + 1
      i = ++reached
    }
  }
  while (runes[at] === '*') at++
  return at === runes.length
}

/** Checks whether `pattern` matches every string that `otherPattern` matches. A `?` does not cover a star. */
export const bucketPatternCovers = (pattern: string, otherPattern: string): boolean =>
  pattern.includes('?') && otherPattern.includes('*')
    ? pattern === otherPattern
    : matchesBucketPattern(pattern, otherPattern)

export const isBucketPattern = (text: string): boolean => text.includes('*') || text.includes('?')

/** Whether the pattern matches every string. */
export const isMatchAllPattern = (pattern: string): boolean =>
  pattern !== '' && [...pattern].every(rune => rune === '*')

export const filterByBucketPattern = (pattern: string, texts: readonly string[]): string[] =>
  texts.filter(text => matchesBucketPattern(pattern, text))
