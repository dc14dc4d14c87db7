/** The functions of Sprig 3.3 for regular expressions. */
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { spendCharacters } from '../model/failure.ts'
import { createStringList, NIL_LIST } from '../model/value.ts'
import { findPatternMatches, isValidGoPattern, type Match, quotePattern } from './pattern.ts'
import { defineFunction, type Functions, requireKnown } from './signature.ts'

/**
 * Replaces all matches of a Go regular expression. A text with a placeholder (an unknown value) becomes entirely
 * unknown.
 */
function replaceMatches(pattern: string, text: string, replacement: (match: Match) => string): string {
  if (hasPlaceholder(text)) return PLACEHOLDER.repeat(text.length)
  let result = ''
  let at = 0
  for (const match of findPatternMatches(pattern, text)) {
    const part = replacement(match)
    spendCharacters(part.length)
    result += text.slice(at, match.start) + part
    at = match.end
  }
  return result + text.slice(at)
}

function expand(template: string, { group }: Match): string {
  spendCharacters(template.length)
  return template.replace(/\$(?:\$|(\w+)|\{(\w+)\})/g, (_, bare?: string, braced?: string) => {
    const part = (bare ?? braced) ? group(bare ?? braced ?? '') : '$'
    spendCharacters(16 + part.length)
    return part
  })
}

function findAll(pattern: string, text: string, count: number): string[] {
  const matches: string[] = []
  for (const { start, end } of findPatternMatches(pattern, requireKnown(text)))
    if (matches.push(text.slice(start, end)) === count) break
  return count === 0 ? [] : matches
}

/** Implements Go's Regexp.Split. A negative `maxParts` means no limit. */
function splitAtMatches(pattern: string, text: string, maxParts: number): string[] {
  if (maxParts === 0) return []
  const parts: string[] = []
  let partStart = 0
  let lastMatchStart = 0
  for (const { start, end } of findPatternMatches(pattern, requireKnown(text))) {
    if (parts.length === maxParts - 1) break
    if (end > 0) parts.push(text.slice(partStart, start))
    partStart = end
    lastMatchStart = start
  }
  return lastMatchStart < text.length || text === '' ? [...parts, text.slice(partStart)] : parts
}

export const PATTERN_FUNCTIONS: Functions = {
  regexMatch: defineFunction(
    'ss',
    (pattern, text) => isValidGoPattern(pattern) && findAll(pattern, text, 1).length > 0,
  ),
  regexFind: defineFunction('ss', (pattern, text) => findAll(pattern, text, 1)[0] ?? ''),
  regexFindAll: defineFunction('ssi', (pattern, text, count) => {
    const matches = findAll(pattern, text, count)
    return matches.length > 0 ? createStringList(matches) : NIL_LIST
  }),
  regexSplit: defineFunction('ssi', (pattern, text, count) => createStringList(splitAtMatches(pattern, text, count))),
  regexReplaceAll: defineFunction('sss', (pattern, text, by) =>
    replaceMatches(pattern, text, match => expand(by, match)),
  ),
  regexReplaceAllLiteral: defineFunction('sss', (pattern, text, by) => replaceMatches(pattern, text, () => by)),
  regexQuoteMeta: defineFunction('s', quotePattern),
}
