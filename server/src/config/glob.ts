// The main entry is a bundle, whose dependencies would be missing from the license notices.
import { braceExpand, Minimatch } from 'minimatch/raw'
import { INPUT_LIMITS } from '../base/limits.ts'

/**
 * Globs for paths with "/" between the segments: `*` and `?` within a segment, `**` for any number of segments,
 * `{a,b}` for either. Every other character matches itself.
 */
export type Glob = (path: string) => boolean

export const isGlob = (text: string): boolean => /[*?{]/.test(text)

const { globAlternatives, pathPatternLength } = INPUT_LIMITS

const OPTIONS = {
  dot: true,
  nocomment: true,
  noext: true,
  nonegate: true,
  platform: 'linux',
  braceExpandMax: globAlternatives + 1,
} as const

/** Format 1 of the configuration has no character classes, escapes, ranges such as `{1..3}`, or variables such as `${a,b}`. */
const escapeOtherSyntax = (pattern: string): string =>
  pattern
    .replaceAll(/[[\]\\]/g, '\\$&')
    .replaceAll(/\{([^{},]*)\}/g, '\\{$1\\}')
    .replaceAll('$', () => '[$]')

export const isGlobTooLarge = (pattern: string): boolean =>
  pattern.length > pathPatternLength || braceExpand(escapeOtherSyntax(pattern), OPTIONS).length > globAlternatives

/** A glob that is too large only matches itself. */
export function compileGlob(pattern: string): Glob {
  if (isGlobTooLarge(pattern)) return path => path === pattern
  const glob = new Minimatch(escapeOtherSyntax(normalize(normalizeAlternatives(pattern))), OPTIONS)
  // With the slash, "a/**" also matches the folder "a" itself.
  return path => glob.match(`${normalize(path)}/`)
}

/** No wildcard of minimatch matches "..", so it becomes a name that no file can have. */
const normalize = (path: string): string =>
  path
    .split('/')
    .filter(segment => segment !== '' && segment !== '.')
    .map(segment => (segment === '..' ? '\0' : segment))
    .join('/')

const normalizeAlternatives = (pattern: string): string =>
  pattern.replaceAll(/(?<=[{,])\.\//g, '').replaceAll(/(?<=[{,])\.\.(?=\/)/g, '\0')
