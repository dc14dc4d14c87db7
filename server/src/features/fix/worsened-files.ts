import type { Problem } from '../../api/problem.ts'
import { documentKey, isServerProblem } from './fix-rounds.ts'

/** The errors of one document. */
interface Errors {
  uri: string
  /** The number of errors for each rule. */
  byRule: Map<string, number>
  server: number
  fatal: number
}

/** The URIs of files that fixes have made worse. Their old version is kept. */
export function findWorsenedFiles(before: readonly Problem[], after: readonly Problem[]): Set<string> {
  const errorsBefore = countErrorsByDocument(before)
  const broken = [...countErrorsByDocument(after)].filter(([key, errors]) => isWorse(errorsBefore.get(key), errors))
  return new Set(broken.map(([, { uri }]) => uri))
}

/**
 * Checks whether fixes made a document worse. Errors are compared by count rather than position, because removing a
 * rule shifts everything after it.
 */
function isWorse(before: Errors | undefined, after: Errors): boolean {
  const grown = [...after.byRule].filter(([rule, count]) => count > (before?.byRule.get(rule) ?? 0))
  if (grown.some(([rule]) => rule.startsWith('yaml/'))) return true
  // kube-apiserver accepted the document before, and now rejects it.
  if (after.fatal > 0 && !before?.fatal) return true
  // Correcting a field name can reveal errors in its value, so new errors only count if there were no kube-apiserver
  // errors before.
  return grown.length > 0 && !before?.server
}

/** Counts the errors of each document, so that the counts before and after a fix can be compared. */
function countErrorsByDocument(problems: readonly Problem[]): Map<string, Errors> {
  const errorsByDocument = new Map<string, Errors>()
  for (const problem of problems) {
    if (problem.severity !== 'error') continue
    const { uri, rule, apiServer } = problem
    const key = documentKey(problem)
    const errors = errorsByDocument.get(key) ?? { uri, byRule: new Map(), server: 0, fatal: 0 }
    errorsByDocument.set(key, errors)
    errors.byRule.set(rule, (errors.byRule.get(rule) ?? 0) + 1)
    if (isServerProblem(problem)) errors.server++
    if (apiServer?.fatal) errors.fatal++
  }
  return errorsByDocument
}
