/**
 * Matches paths against glob patterns like Go's filepath.Match. Braces and `**` are not supported, and only `^` negates
 * a character class.
 */

import { spendSteps } from '../model/failure.ts'

type CharacterTest = (codePoint: number) => boolean

/** What is between two stars. */
interface Chunk {
  followsStar: boolean
  /** One for each character. undefined if the chunk is malformed. */
  tests: CharacterTest[] | undefined
}

export type FilePattern = readonly Chunk[]

const SLASH = 47
const REPLACEMENT_CHARACTER = 0xfffd

/** A class, which may lack its end, or one character with its escape. */
const TOKEN = /\[(?:\\.?|[^\\\]])*\]?|\\?./gsu
const RANGE = /(\\.|[^\\\]-])(?:-(\\.|[^\\\]-]))?/gsuy

const readCodePoint = (escaped: string): number => escaped.codePointAt(escaped.startsWith('\\') ? 1 : 0) ?? 0

/** Splits a glob at each "*" into chunks, with one test per character. A malformed chunk has `tests: undefined`. */
export function parseFilePattern(pattern: string): FilePattern {
  const chunks: Chunk[] = []
  for (const [token] of pattern.matchAll(TOKEN)) {
    if (chunks.length === 0 || token === '*') chunks.push({ followsStar: token === '*', tests: [] })
    if (token === '*') continue
    const chunk = chunks.at(-1) as Chunk
    const test = parseToken(token)
    if (test) chunk.tests?.push(test)
    else chunk.tests = undefined
  }
  return chunks
}

function parseToken(token: string): CharacterTest | undefined {
  if (token.startsWith('[')) return parseClass(token)
  if (token === '?') return codePoint => codePoint !== SLASH
  return token === '\\' ? undefined : codePoint => codePoint === readCodePoint(token)
}

/** Parses a character class such as "[a-z]" or "[^0-9]". Returns undefined if it is malformed. */
function parseClass(token: string): CharacterTest | undefined {
  const isNegated = token.startsWith('[^')
  const content = token.slice(isNegated ? 2 : 1)
  const matches = [...content.matchAll(RANGE)]
  if (matches.length === 0 || `${matches.map(([text]) => text).join('')}]` !== content) return undefined
  const ranges = matches.map(([, low = '', high = low]) => ({ low: readCodePoint(low), high: readCodePoint(high) }))
  return codePoint => {
    spendSteps(ranges.length / 16)
    return ranges.some(({ low, high }) => low <= codePoint && codePoint <= high) !== isNegated
  }
}

/**
 * The code point that Go decodes at a byte offset. Every byte has an entry, because a star can stop inside a multi-byte
 * character.
 */
interface Rune {
  codePoint: number
  size: number
}

const FIRST_OF_EACH_SIZE = [0, 0x80, 0x800, 0x10000]

function listRunes(text: string): Rune[] {
  const runes: Rune[] = []
  for (const character of text) {
    const codePoint = character.codePointAt(0) ?? 0
    const size = FIRST_OF_EACH_SIZE.findLastIndex(first => first <= codePoint) + 1
    runes.push({ codePoint, size })
    for (let i = 1; i < size; i++) runes.push({ codePoint: REPLACEMENT_CHARACTER, size: 1 })
  }
  return runes
}

/** Whether a pattern matches a whole path. Like Go, it only notices a malformed chunk if it gets that far. */
export function matchFilePattern(pattern: FilePattern, path: string): boolean | 'malformed' {
  spendSteps(1 + path.length / 64)
  const runes = listRunes(path)
  let at: number | undefined = 0
  for (const chunk of pattern) {
    if (!chunk.tests) return 'malformed'
    at = findChunkEnd(chunk, runes, at, chunk === pattern.at(-1))
    if (at === undefined) return false
  }
  return at === runes.length
}

/** Returns the end of the chunk's first match. Like Go, it never backtracks to a later match. */
function findChunkEnd(
  { followsStar, tests = [] }: Chunk,
  runes: readonly Rune[],
  from: number,
  isLast: boolean,
): number | undefined {
  for (let start = from; start <= runes.length; start++) {
    let end = start
    const isMatch = tests.every(test => {
      const rune = runes[end]
      end += rune?.size ?? 0
      return rune !== undefined && test(rune.codePoint)
    })
    spendSteps((1 + end - start) / 64)
    if (isMatch && (!isLast || end === runes.length)) return end
    if (!followsStar || runes[start]?.codePoint === SLASH) break
  }
  return undefined
}
