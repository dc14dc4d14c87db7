import type { Finding } from '../../analyzers/contract/finding.ts'
import type { CheckOptions } from '../../api/problem.ts'
import type { Position } from '../../api/text.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { formatCount } from '../../base/wording.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { applyConfiguredSeverity } from '../../rules/severity.ts'
import type { SupportedObject } from '../../workspace/snapshot/supported-objects.ts'
import { atValue } from '../../yaml/path.ts'
import type { AnalyzerFinding } from './object-findings.ts'
import type { LocatedFinding } from './problems.ts'

/**
 * Sorts findings by position and removes duplicates, which arise because an anchor's content is rechecked at each
 * alias. kube-apiserver errors are all kept, because it reports each path separately.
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
  /** Counts an object's findings and returns them. Appends a "too many problems" finding if the limit is exceeded. */
  add(policy: SupportedObject, findings: AnalyzerFinding[]): AnalyzerFinding[]
}

/** Creates the problem counter for one document. */
export function createProblemLimit(options: CheckOptions): ProblemLimit {
  let count = 0
  const isReached = () => count > INPUT_LIMITS.documentProblems
  return {
    isReached,
    add({ object, analyzer }, findings) {
      // Findings of disabled rules do not count.
      count += findings.flatMap(({ finding }) => applyConfiguredSeverity(finding, options)).length
      return isReached() ? [...findings, { analyzer, finding: tooManyProblems(object) }] : findings
    },
  }
}

/** Creates the finding for the object at which checking stops. */
const tooManyProblems = ({ path }: KubernetesObject): Finding => ({
  rule: 'yaml/too-many-problems',
  severity: 'error',
  message: `Checking stops in this object, because the document has more than ${formatCount(INPUT_LIMITS.documentProblems)} problems. Fix them to see the others.`,
  at: atValue(path),
})
