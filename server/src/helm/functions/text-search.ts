/** Substring search in linear time. JavaScript's built-in search can take O(text length * substring length). */

/** Up to this length of the part, the worst case of JavaScript's search is as fast as the search below. */
const SHORT_PART = 32

/** For each prefix of the part, the length of its longest proper prefix that is also its suffix. */
function bordersOf(part: string): Int32Array {
  const borders = new Int32Array(part.length)
  for (let at = 1; at < part.length; at++)
    borders[at] = extendMatch(part, borders, borders[at - 1] ?? 0, part.charCodeAt(at))
  return borders
}

/** How many characters of the part match after one more character of the text. */
function extendMatch(part: string, borders: Int32Array, matched: number, code: number): number {
  let length = matched
  while (length > 0 && part.charCodeAt(length) !== code) length = borders[length - 1] ?? 0
  return part.charCodeAt(length) === code ? length + 1 : 0
}

/** The offsets of the occurrences that do not overlap, by the algorithm of Knuth, Morris and Pratt. */
function offsetsOf(text: string, part: string): number[] {
  const borders = bordersOf(part)
  const offsets: number[] = []
  let matched = 0
  for (let at = 0; at < text.length; at++) {
    matched = extendMatch(part, borders, matched, text.charCodeAt(at))
    if (matched < part.length) continue
    offsets.push(at + 1 - matched)
    matched = 0
  }
  return offsets
}

export const containsText = (text: string, part: string): boolean =>
  part.length <= SHORT_PART ? text.includes(part) : offsetsOf(text, part).length > 0

export function splitAtSeparator(text: string, separator: string): string[] {
  if (separator.length <= SHORT_PART) return text.split(separator)
  const parts: string[] = []
  let start = 0
  for (const offset of offsetsOf(text, separator)) {
    parts.push(text.slice(start, offset))
    start = offset + separator.length
  }
  return [...parts, text.slice(start)]
}
