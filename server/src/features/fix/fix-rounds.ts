import type { Fix, Problem } from '../../api/problem.ts'

/** Identifies a problem's document. Fixes in different documents are treated as independent. */
export const documentKey = ({ uri, document }: Problem): string => JSON.stringify([uri, document])

/**
 * Checks whether kube-apiserver or a YAML parser would report the problem, regardless of its rule ID. All other
 * problems are advisory.
 */
export const isServerProblem = ({ rule, apiServer }: Problem): boolean =>
  apiServer !== undefined || rule.startsWith('yaml/')

/** Checks that a problem is not just a consequence of another problem. Only root causes are shown to users. */
export const isRootCause = ({ tags }: Problem): boolean => !tags?.includes('consequence')

/**
 * Chooses the fixes for the next pass, per document. Fixes for fields and objects that kube-apiserver ignores or
 * rejects come first, because advisory rules do not see those. Advisory fixes follow one rule at a time, because one
 * fix can invalidate another.
 */
export function chooseNextFixes(problems: readonly Problem[], wantedFixes: (problem: Problem) => Fix[]): Fix[] {
  const activeRuleByDocument = new Map<string, string>()
  const fixes = problems.filter(isServerProblem).flatMap(problem => {
    const problemFixes = wantedFixes(problem)
    if (problemFixes.length > 0 || problem.severity === 'error') activeRuleByDocument.set(documentKey(problem), SERVER)
    return problemFixes
  })
  for (const problem of problems) {
    const key = documentKey(problem)
    const activeRule = activeRuleByDocument.get(key) ?? problem.rule
    // Computing fixes takes time, so only those of the document's active rule are computed.
    if (isServerProblem(problem) || activeRule !== problem.rule) continue
    const problemFixes = wantedFixes(problem)
    if (problemFixes.length > 0) activeRuleByDocument.set(key, activeRule)
    fixes.push(...problemFixes)
  }
  return fixes
}

/** A sentinel rule ID for the pass that fixes all kube-apiserver problems at once. */
const SERVER = ''
