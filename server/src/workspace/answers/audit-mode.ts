/** Cilium's audit mode, in which it logs what its policies deny, and drops nothing. */

import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import type { Snapshot } from '../snapshot.ts'
import type { SourceFile } from '../source-file.ts'
import { isEntryPoint } from '../target.ts'
import type { ChosenCluster } from '../target-selection/chosen-cluster.ts'
import { createRepetitionTest } from '../target-selection/conflicts.ts'

/** The value of Cilium's chart, or the key of the ConfigMap cilium-config, outside of a comment. */
const AUDIT_MODE = /^[^#\n]{0,200}?\b(?:policyAuditMode|policy-audit-mode)["']?: *["']?true\b/m

/** Counted from 1. */
const findAuditModeLine = memoizeByObject((file: SourceFile): number | undefined => {
  const text = file.text()
  const match = text.includes('AuditMode') || text.includes('-audit-mode') ? AUDIT_MODE.exec(text) : null
  return match ? lineAt(lineStartsOf(text), match.index) + 1 : undefined
})

/**
 * The note for a denied connection, if the files of its cluster switch the audit mode on. The setting can be in any form of
 * values, also for a chart that is not at hand, so this searches their text.
 */
export function* describeAuditMode(snapshot: Snapshot, { targets }: ChosenCluster): Task<string[]> {
  const { files } = snapshot.project()
  const entryPoints = targets.filter(isEntryPoint)
  const ownPaths = new Set((entryPoints.length > 0 ? entryPoints : targets).flatMap(({ files }) => [...files]))
  // Without an entry point, any file can share the cluster, unless it belongs to an alternative such as another overlay.
  const alternatives = (yield* snapshot.targets()).built.filter(createRepetitionTest(targets))
  const canShareCluster = ({ path }: SourceFile) =>
    ownPaths.has(path) || (entryPoints.length === 0 && !alternatives.some(({ files }) => files.has(path)))
  const candidates = files.filter(canShareCluster)
  const file = candidates.find(candidate => !candidate.download && findAuditModeLine(candidate) !== undefined)
  if (!file) return []
  const place = `${snapshot.nameOf(file.path)}:${findAuditModeLine(file)}`
  return [`With Cilium's audit mode, which ${place} enables: logged, and not dropped`]
}
