/** An error in a file that no cluster gets must not fail a check. Whoever opens or names the file still sees the error. */
import { analyzers } from '../../analyzers/index.ts'
import type { Problem } from '../../api/problem.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { createSwitchedOffTest } from '../../workspace/switched-off-files.ts'

/** It ends the message of an error that has become a warning. */
export const SWITCHED_OFF_NOTE = ' No deployment applies this file.'

/** Audit policies and the flags of kube-apiserver are not applied to a cluster, so they count wherever they are. */
export function isErrorInSwitchedOffFile({ severity, kind, uri }: Problem, snapshot: Snapshot): boolean {
  if (severity !== 'error' || kind === 'config') return false
  const analyzer = analyzers.find(({ id }) => id === kind)
  return (!analyzer || analyzer.storage !== undefined) && snapshot.memo(createSwitchedOffTest)(uri)
}

/** It changes the problem, because a copy would compute its fixes. */
export const lowerIfSwitchedOff = (problem: Problem, snapshot: Snapshot): Problem =>
  isErrorInSwitchedOffFile(problem, snapshot)
    ? Object.assign(problem, { severity: 'warning', message: problem.message + SWITCHED_OFF_NOTE })
    : problem
