import type { Fix, Problem } from '../../api/problem.ts'

/** One document of a file. Advice in one does not affect another. */
export const documentKey = ({ uri, document }: Problem): string => JSON.stringify([uri, document])

/** Problems that the API server or a YAML parser reports, also in the words of another rule. Everything else is advice. */
export const isServerProblem = ({ rule, apiServer }: Problem): boolean =>
  apiServer !== undefined || rule.startsWith('yaml/')

/** The problems that people see, without those that only follow from another problem. */
export const isRootCause = ({ tags }: Problem): boolean => !tags?.includes('consequence')

/**
 * The fixes to apply before the files are checked again. Fields and objects that the server ignores or rejects come
 * first, because advice is computed without them. Then the advice of one rule at a time, because one fix can change the
 * basis of another.
 */
export function chooseNextFixes(problems: readonly Problem[], wantedFixes: (problem: Problem) => Fix[]): Fix[] {
  const rounds = new Map<string, string>()
  const fixes = problems.filter(isServerProblem).flatMap(problem => {
    const wanted = wantedFixes(problem)
    if (wanted.length > 0 || problem.severity === 'error') rounds.set(documentKey(problem), SERVER)
    return wanted
  })
  for (const problem of problems) {
    const key = documentKey(problem)
    const round = rounds.get(key) ?? problem.rule
    // Computing fixes takes time, so only those of the current round are computed.
    if (isServerProblem(problem) || round !== problem.rule) continue
    const wanted = wantedFixes(problem)
    if (wanted.length > 0) rounds.set(key, round)
    fixes.push(...wanted)
  }
  return fixes
}

/** Represents all rules of the API server at once. No advice has this id. */
const SERVER = ''
