import type { KubernetesObject } from '../../objects/object.ts'
import { atKey, formatPath } from '../../yaml/path.ts'
import type { Finding } from '../contract/finding.ts'
import type { StructureProblem } from './structure.ts'

type DuplicateField = Extract<StructureProblem, { type: 'DuplicateField' }>

/** Two equal keys in one mapping; `fatal` if the server rejects them by default. */
export function duplicateKeyFinding(
  object: KubernetesObject,
  problem: DuplicateField,
  { fatal }: { fatal: boolean },
): Finding {
  const path = [...object.path, ...problem.path]
  const key = String(problem.path.at(-1))
  return {
    rule: 'yaml/duplicate-key',
    severity: 'error',
    message:
      problem.merge === 'last'
        ? `"<<" overwrites the value of "${key}" above it. To keep that value, move "${key}" below "<<".`
        : `"${key}" is set twice, and this one overwrites the first. Remove one of them.`,
    at: { ...atKey(path), span: problem.span },
    apiServer: { type: 'DuplicateField', path: formatPath(problem.path), stage: 'strict', fatal },
    related: [{ at: { ...atKey(path), span: problem.first }, message: 'This value is lost.' }],
  }
}
