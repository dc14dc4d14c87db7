import type { Position } from '../../api/text.ts'
import type { LocatedFinding } from './problems.ts'

/** The most problems of one rule and severity that are listed for one document. Thousands have one cause. */
export const MAX_LISTED = 100

/**
 * The problems to list, in the order of the text. Ranges, messages and fixes are only computed for these, because a rule
 * can find thousands of problems in a generated file. The last one of a rule says if there are more.
 *
 * Advice is listed once for each place: the content of an anchor is checked again at each alias, with the same result.
 * Problems from the API server are kept, because it reports each path separately.
 */
export function firstOfEachRule(found: readonly LocatedFinding[]): LocatedFinding[] {
  const known = new Set<string>()
  const listed: LocatedFinding[] = []
  const byRule = new Map<string, { count: number; last: number }>()
  for (const one of found.toSorted((a, b) => compare(a.range.start, b.range.start))) {
    const { rule, severity, message, apiServer } = one.finding
    const same = byRule.get(rule + severity) ?? { count: 0, last: -1 }
    if (same.count > MAX_LISTED) continue
    if (!apiServer) {
      const { line, character } = one.range.start
      const key = `${line}:${character} ${rule} ${one.versions} ${message}`
      if (known.has(key)) continue
      known.add(key)
    }
    same.count++
    byRule.set(rule + severity, same)
    if (same.count <= MAX_LISTED) same.last = listed.push(one) - 1
  }
  for (const { count, last } of byRule.values()) {
    const one = listed[last]
    if (one && count > MAX_LISTED) listed[last] = withNote(one)
  }
  return listed
}

const compare = (a: Position, b: Position): number => a.line - b.line || a.character - b.character

function withNote(one: LocatedFinding): LocatedFinding {
  const { message, rule } = one.finding
  const note = `(Only the first ${MAX_LISTED} problems of ${rule} in this document are listed.)`
  return { ...one, finding: { ...one.finding, message: `${message} ${note}` } }
}
