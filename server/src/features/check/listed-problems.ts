import type { Finding } from '../../analyzers/finding.ts'
import type { CheckOptions } from '../../api/problem.ts'
import type { Position } from '../../api/text.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { formatCount } from '../../base/wording.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { applyConfiguredSeverity } from '../../rules/severity.ts'
import type { SupportedObject } from '../../workspace/supported-objects.ts'
import { atValue } from '../../yaml/path.ts'
import type { AnalyzerFinding } from './object-findings.ts'
import type { LocatedFinding } from './problems.ts'

/**
 * The problems in the order of the text. Advice is listed once for each place: the content of an anchor is checked again at
 * each alias, with the same result. Problems from the API server are kept, because it reports each path separately.
 */
export function removeDuplicateFindings(findings: readonly LocatedFinding[]): LocatedFinding[] {
  const known = new Set<string>()
  return findings
    .toSorted((a, b) => compare(a.range.start, b.range.start))
    .filter(({ finding: { rule, message, apiServer }, range: { start }, versions }) => {
      if (apiServer) return true
      const key = `${start.line}:${start.character} ${rule} ${versions} ${message}`
      return !known.has(key) && known.add(key)
    })
}

const compare = (a: Position, b: Position): number => a.line - b.line || a.character - b.character

/** An object is not checked if the earlier objects of its document already have too many problems. */
export interface ProblemLimit {
  isReached(): boolean
  /** Counts the findings of an object, and adds one if they reach the limit. */
  add(policy: SupportedObject, findings: AnalyzerFinding[]): AnalyzerFinding[]
}

/** Counts the problems of one document. At the limit it adds a last one, which says that checking stops. */
export function createProblemLimit(options: CheckOptions): ProblemLimit {
  let count = 0
  const isReached = () => count > INPUT_LIMITS.documentProblems
  return {
    isReached,
    add({ object, analyzer }, findings) {
      // A rule can be disabled.
      count += findings.flatMap(({ finding }) => applyConfiguredSeverity(finding, options)).length
      return isReached() ? [...findings, { analyzer, finding: tooManyProblems(object) }] : findings
    },
  }
}

/** For the last object of a document that is checked. */
const tooManyProblems = ({ path }: KubernetesObject): Finding => ({
  rule: 'yaml/too-many-problems',
  severity: 'error',
  message: `Checking stops in this object, because the document has more than ${formatCount(INPUT_LIMITS.documentProblems)} problems. Fix them to see the others.`,
  at: atValue(path),
})
