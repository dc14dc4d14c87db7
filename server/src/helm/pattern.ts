/** Regular expressions and globs of charts. RE2 takes linear time, and has Go's syntax. */
import { RE2JS } from 're2js'
import { INPUT_LIMITS } from '../base/limits.ts'
import { memoizeLast } from '../base/memoize.ts'
import { failAsUnsupported, failRendering, spendCharacters, spendSteps } from './failure.ts'

/** RE2 copies the table of each Unicode class. To ignore case, it visits each character of a range, which can be 125,000. */
function stepsToParse(pattern: string): number {
  const classes = pattern.match(/\\p/gi)?.length ?? 0
  const ignoresCase = /\(\?[msU]*i/.test(pattern)
  const wideRanges = ignoresCase ? (pattern.match(/-(?:\\x\{|[\u0100-\uffff])/g)?.length ?? 0) : 0
  return 4 * pattern.length + 500 * classes + 10_000 * wideRanges
}

const compile = memoizeLast((pattern): RE2JS | Error => {
  if (pattern.length > INPUT_LIMITS.chart.patternLength) failAsUnsupported('a regular expression of this length')
  spendSteps(stepsToParse(pattern))
  try {
    return RE2JS.compile(pattern)
  } catch (error) {
    return error as Error
  }
}, 100)

export const isValidGoPattern = (pattern: string): boolean => !(compile(pattern) instanceof Error)

export interface Match {
  start: number
  end: number
  /** Only valid until the next match. "" if there is no such group. */
  group(name: string): string
}

/** Like Go's FindAll, it skips an empty match directly after another match. */
export function* findPatternMatches(pattern: string, text: string): Generator<Match, undefined> {
  const compiled = compile(pattern)
  if (compiled instanceof Error) failRendering(compiled.message)
  // Each instruction can run for each character, and copies the offsets of all groups.
  spendCharacters(compiled.programSize() * (64 + text.length) * Math.max(1, compiled.groupCount() / 16))
  // With "a*b|a", each search reads the rest of the text. Without a loop, it reads at most a character for each instruction.
  const readAhead = /[*+}]./s.test(pattern) ? text.length : compiled.programSize()
  const stepsPerCharacter = Math.max(1, compiled.programSize() / 16) / 8
  const matcher = compiled.matcher(text)
  const group = (name: string): string => {
    const index: unknown = /^\d+$/.test(name) ? Number(name) : compiled.namedGroups()[name]
    return typeof index === 'number' && index <= compiled.groupCount() ? (matcher.group(index) ?? '') : ''
  }
  for (let last = -1; matcher.find(); last = matcher.end()) {
    const [start, end] = [matcher.start(), matcher.end()]
    spendSteps(4 + Math.min(readAhead, text.length - end) * stepsPerCharacter)
    if (end > start || start !== last) yield { start, end, group }
  }
}

const GLOB_PARTS: Readonly<Record<string, string>> = { '**': '.*', '*': '[^/]*', '?': '[^/]' }

export const quotePattern = (text: string): string => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')

/** `*`, `**`, `?`, `[a-z]` and `{a,b}`. An invalid glob matches nothing. */
export function matchesGlob(glob: string, path: string): boolean {
  spendSteps(1 + (glob.length + path.length) / 64)
  const suffix = /^\*?([^*?[{\\]*)$/.exec(glob)?.[1]
  // Most lines of a .helmignore are names or extensions.
  if (suffix === glob) return glob === path
  if (suffix !== undefined) return path.endsWith(suffix) && !path.slice(0, path.length - suffix.length).includes('/')
  spendCharacters(glob.length)
  let braces = 0
  const pattern = glob.replace(/\*\*|\[[^[\]]+\]|\\?./gs, part => {
    if (part === '{') return ++braces ? '(?:' : ''
    if (braces > 0 && part === ',') return '|'
    if (braces > 0 && part === '}') return braces-- ? ')' : ''
    if (part.length > 2) return part.replace(/^\[!/, '[^')
    return GLOB_PARTS[part] ?? quotePattern(part.slice(-1))
  })
  const whole = `(?s)^${pattern}$`
  return isValidGoPattern(whole) && !findPatternMatches(whole, path).next().done
}
