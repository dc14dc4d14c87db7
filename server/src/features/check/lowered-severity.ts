/**
 * Lowers the severity of problems in files that are never applied, so that they do not fail a check. A user who opens
 * the file or passes it as an argument still sees the real severity.
 */

import { analyzers } from '../../analyzers/index.ts'
import type { Problem } from '../../api/problem.ts'
import { runSync } from '../../base/task.ts'
import { canDifferFromText } from '../../objects/object.ts'
import { hasFixedSeverity } from '../../rules/severity.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { createDisabledTest } from '../../workspace/snapshot/disabled-files.ts'
import { createOlderCopyTest } from '../../workspace/snapshot/older-copies.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { isTestData } from '../../workspace/targets/target.ts'
import type { ProblemWithoutFixes } from './problems.ts'

export interface LoweredSeverity {
  severity: 'warning' | 'information'
  /** The sentence that is added to the message. */
  note: string
}

/**
 * Returns the lower severity for a problem in an outdated or disabled file or in test data, or undefined if the problem keeps its
 * severity.
 */
export function findLoweredSeverity(
  { rule, severity, kind, uri }: ProblemWithoutFixes,
  snapshot: Snapshot,
): LoweredSeverity | undefined {
  if (kind === 'config' || hasFixedSeverity(rule) || (severity !== 'error' && severity !== 'warning')) return undefined
  if (snapshot.memo(createOlderCopyTest)(uri))
    return { severity: 'information', note: 'This file has a newer version.' }
  if (!isAppliedToCluster(kind)) return undefined
  if (isLoneDump(uri, snapshot)) return { severity: 'information', note: 'Nothing says that this file is a manifest.' }
  if (!snapshot.memo(createDisabledTest)(uri)) return undefined
  if (snapshot.memo(listTestDataFiles).has(resolvePath(uri)))
    return { severity: 'information', note: 'This file is test data.' }
  return { severity: severity === 'error' ? 'warning' : 'information', note: 'No target applies this file.' }
}

/** Whether a file is one object without apiVersion and kind, which nothing includes. Its kind is then only a guess. */
function isLoneDump(uri: string, snapshot: Snapshot): boolean {
  const objects = snapshot.files.get(uri)?.objects() ?? []
  const only = objects.length === 1 ? objects[0] : undefined
  const path = resolvePath(uri)
  if (!only || canDifferFromText(only) || only.apiVersion || only.kind || !snapshot.project().isPlain(path))
    return false
  return !runSync(snapshot.targets()).built.some(({ plan, files }) => plan && files.has(path))
}

const listTestDataFiles = (snapshot: Snapshot): ReadonlySet<string> =>
  new Set(
    runSync(snapshot.targets())
      .built.filter(isTestData)
      .flatMap(({ files }) => [...files]),
  )

/**
 * Checks whether an analyzer's objects are applied to a cluster. Audit policies and kube-apiserver flags are not, so
 * their problems matter even if no target includes the file.
 */
function isAppliedToCluster(kind: string): boolean {
  const analyzer = analyzers.find(({ id }) => id === kind)
  return !analyzer || analyzer.storage !== undefined
}

/** Applies `findLoweredSeverity`. Mutates the problem, because copying it would trigger its lazy `fixes` getter. */
export function lowerSeverityInUnusedFile(problem: Problem, snapshot: Snapshot): Problem {
  const lowered = findLoweredSeverity(problem, snapshot)
  return lowered
    ? Object.assign(problem, { severity: lowered.severity, message: `${problem.message} ${lowered.note}` })
    : problem
}
