import { compileGlob } from './glob.ts'

/**
 * Tests paths against the `ignore` list of a configuration. They are relative to the configuration's folder, with "/".
 * As in a .gitignore, a folder includes everything in it, and a pattern without "/" matches at any depth.
 */
export function compileIgnoreList(patterns: readonly string[]): (path: string) => boolean {
  const globs = patterns.flatMap(globsOf).map(compileGlob)
  return path => globs.some(matches => matches(path))
}

function globsOf(pattern: string): string[] {
  const bare = pattern.replace(/^\.?\//, '').replace(/\/$/, '')
  const anchored = pattern.startsWith('/') || pattern.startsWith('./') || bare.includes('/')
  const base = anchored ? bare : `**/${bare}`
  return [base, `${base}/**`]
}
