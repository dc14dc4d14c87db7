/**
 * Compiles the regular expressions and globs that charts use. The RE2 engine has Go's syntax and matches in linear
 * time.
 */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, memoizeLast } from '../../base/memoize.ts'
import { formatCount } from '../../base/wording.ts'
import { failAtLimit, failRendering, spendCharacters, spendSteps } from '../model/failure.ts'
import { compilePatternProgram, type PatternProgram } from './pattern-program.ts'
import { containsText } from './text-search.ts'

/**
 * Estimates the cost of compiling a pattern. RE2 copies the table of each Unicode class, and case folding visits each
 * character of a range, up to 125,000.
 */
function stepsToParse(pattern: string): number {
  const classes = pattern.match(/\\p/gi)?.length ?? 0
  const ignoresCase = /\(\?[msU]*i/.test(pattern)
  const wideRanges = ignoresCase ? (pattern.match(/-(?:\\x\{|[\u0100-\uffff])/g)?.length ?? 0) : 0
  return 4 * pattern.length + 500 * classes + 10_000 * wideRanges
}

function compileOrError(pattern: string): PatternProgram | Error {
  try {
    return compilePatternProgram(pattern)
  } catch (error) {
    return error as Error
  }
}

const compile = memoizeLast((pattern): PatternProgram | Error => {
  if (pattern.length > INPUT_LIMITS.chart.patternLength)
    failAtLimit(`a regular expression has more than ${formatCount(INPUT_LIMITS.chart.patternLength)} characters`)
  spendSteps(stepsToParse(pattern))
  const program = compileOrError(pattern)
  // A short pattern such as "a{900}" has many instructions.
  if (!(program instanceof Error)) spendSteps(4 * program.compiled.programSize())
  return program
}, 100)

export const isValidGoPattern = (pattern: string): boolean => !(compile(pattern) instanceof Error)

export interface Match {
  start: number
  end: number
  /** Only valid until the next match. "" if there is no such group. */
  group(name: string): string
}

/**
 * Checks that the text contains the literals that every match needs. Charts try many patterns on one long text, and
 * this cheaply rules out most of them.
 */
function hasRequiredTexts({ requiredTexts }: PatternProgram, text: string): boolean {
  return requiredTexts.every(required => {
    spendCharacters(required.length + text.length)
    return containsText(text, required)
  })
}

/**
 * Returns a function that bounds how far a search has read past the end of its match, for the step budget. For "a*b|a"
 * on "aaa…", each match reads the whole rest of the text.
 */
function createReadAheadCounter(pattern: string, program: PatternProgram, text: string): (end: number) => number {
  const instructions = program.compiled.programSize()
  // Without a loop, a search reads at most a character for each instruction.
  const limit = /[*+}]./s.test(pattern) ? text.length : instructions
  const accepts = memoize((codePoint: number) => {
    spendSteps(instructions / 4)
    return program.accepts(codePoint)
  })
  return end => {
    const last = Math.min(end + limit, text.length)
    let at = end
    while (at < last) {
      const codePoint = text.codePointAt(at) ?? 0
      if (!accepts(codePoint)) break
      at += codePoint > 0xffff ? 2 : 1
    }
    return at - end
  }
}

/**
 * Yields the matches of a Go regular expression. Like Go's FindAll, it skips an empty match directly after another
 * match.
 */
export function* findPatternMatches(pattern: string, text: string): Generator<Match, undefined> {
  const program = compile(pattern)
  // The library's message quotes the pattern, which can be a value.
  if (program instanceof Error) failRendering('the regular expression is invalid')
  if (!hasRequiredTexts(program, text)) return
  const { compiled } = program
  // Each instruction can run for each character, and copies the offsets of all groups.
  spendCharacters(compiled.programSize() * (64 + text.length) * Math.max(1, compiled.groupCount() / 16))
  const countReadAhead = createReadAheadCounter(pattern, program, text)
  const stepsPerCharacter = Math.max(1, compiled.programSize() / 16) / 8
  const matcher = compiled.matcher(text)
  const readGroup = (name: string): string => {
    const index: unknown = /^\d+$/.test(name) ? Number(name) : compiled.namedGroups()[name]
    return typeof index === 'number' && index <= compiled.groupCount() ? (matcher.group(index) ?? '') : ''
  }
  for (let previousEnd = -1; matcher.find(); previousEnd = matcher.end()) {
    const start = matcher.start()
    const end = matcher.end()
    spendSteps(4 + countReadAhead(end) * stepsPerCharacter)
    if (end > start || start !== previousEnd) yield { start, end, group: readGroup }
  }
}

const GLOB_PARTS: Readonly<Record<string, string>> = { '**': '.*', '*': '[^/]*', '?': '[^/]' }

export const quotePattern = (text: string): string => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')

/** Matches a path against a glob with `*`, `**`, `?`, `[a-z]` and `{a,b}`. An invalid glob matches nothing. */
export function matchesGlob(glob: string, path: string): boolean {
  spendSteps(1 + (glob.length + path.length) / 64)
  const suffix = /^\*?([^*?[{\\]*)$/.exec(glob)?.[1]
  // Fast path for literal names and patterns such as "*.yaml".
  if (suffix === glob) return glob === path
  if (suffix !== undefined) return path.endsWith(suffix) && !path.slice(0, path.length - suffix.length).includes('/')
  spendCharacters(glob.length)
  let braceDepth = 0
  const pattern = glob.replace(/\*\*|\[[^[\]]+\]|\\?./gs, part => {
    if (part === '{') return ++braceDepth ? '(?:' : ''
    if (braceDepth > 0 && part === ',') return '|'
    if (braceDepth > 0 && part === '}') return braceDepth-- ? ')' : ''
    if (part.length > 2) return part.replace(/^\[!/, '[^')
    return GLOB_PARTS[part] ?? quotePattern(part.slice(-1))
  })
  const anchoredPattern = `(?s)^${pattern}$`
  return isValidGoPattern(anchoredPattern) && !findPatternMatches(anchoredPattern, path).next().done
}
