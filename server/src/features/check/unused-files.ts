/** A problem in a file that no cluster gets must not fail a check. Whoever opens or names the file still sees its real severity. */
import { analyzers } from '../../analyzers/index.ts'
import type { Problem } from '../../api/problem.ts'
import { createDisabledTest } from '../../workspace/disabled-files.ts'
import { createOlderCopyTest } from '../../workspace/older-copies.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export interface LoweredSeverity {
  severity: 'warning' | 'information'
  /** The sentence that is added to the message. */
  note: string
}

/** undefined if the problem keeps its severity. */
export function findLoweredSeverity({ severity, kind, uri }: Problem, snapshot: Snapshot): LoweredSeverity | undefined {
  if (kind === 'config' || (severity !== 'error' && severity !== 'warning')) return undefined
  if (snapshot.memo(createOlderCopyTest)(uri))
    return { severity: 'information', note: 'This file has a newer version.' }
  const isInDisabledFile = severity === 'error' && isAppliedToCluster(kind) && snapshot.memo(createDisabledTest)(uri)
  return isInDisabledFile ? { severity: 'warning', note: 'No target applies this file.' } : undefined
}

/** Audit policies and the flags of kube-apiserver are not applied to a cluster, so they count wherever they are. */
function isAppliedToCluster(kind: string): boolean {
  const analyzer = analyzers.find(({ id }) => id === kind)
  return !analyzer || analyzer.storage !== undefined
}

/** Changes the problem in place, because a copy would compute its fixes. */
export function lowerInUnusedFile(problem: Problem, snapshot: Snapshot): Problem {
  const lowered = findLoweredSeverity(problem, snapshot)
  return lowered
    ? Object.assign(problem, { severity: lowered.severity, message: `${problem.message} ${lowered.note}` })
    : problem
}
