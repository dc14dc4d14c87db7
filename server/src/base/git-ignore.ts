import ignore from 'ignore'
import { INPUT_LIMITS } from './limits.ts'

/** undefined if no pattern matches. */
type IgnoreVerdict = 'ignored' | 'included' | undefined

/**
 * Reads the syntax of .gitignore, and returns a test for paths that are relative to the folder of the patterns. The last line that
 * matches the path or one of its parent folders decides, as in Flux. So unlike in Git, a later line can include a file of an ignored folder.
 */
export function parseGitIgnore(text: string): (relativePath: string, isFolder: boolean) => IgnoreVerdict {
  const lines = text.replace(/^\ufeff/, '').split(/\r?\n/)
  const patterns = lines.filter(line => line.length <= INPUT_LIMITS.pathPatternLength).map(parseIgnoreLine)
  return (relativePath, isFolder) => {
    const path = isFolder ? `${relativePath}/` : relativePath
    return ignore.isPathValid(path) ? patterns.findLast(({ matcher }) => matcher.ignores(path))?.verdict : undefined
  }
}

function parseIgnoreLine(line: string) {
  const isNegated = line.startsWith('!')
  const pattern = isNegated ? line.slice(1).replace(/^[!#]/, '\\$&') : line
  return { verdict: isNegated ? 'included' : 'ignored', matcher: ignore({ ignoreCase: false }).add(pattern) } as const
}
