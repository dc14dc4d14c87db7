/** Detects Cilium's audit mode, in which denied traffic is logged instead of dropped. */

import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import type { SourceFile } from '../files/source-file.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import type { JoinedTargets } from '../target-selection/joined-targets.ts'
import { createRepetitionTest } from '../targets/conflicts.ts'
import { isEntryPoint } from '../targets/target.ts'

/** Matches the setting in Cilium's chart values or in the cilium-config ConfigMap, unless it is commented out. */
const AUDIT_MODE = /^[^#\n]{0,200}?\b(?:policyAuditMode|policy-audit-mode)["']?: *["']?true\b/m

/** Returns the 1-based number of the line that enables audit mode. */
const findAuditModeLine = memoizeByObject((file: SourceFile): number | undefined => {
  const text = file.text()
  const match = text.includes('AuditMode') || text.includes('-audit-mode') ? AUDIT_MODE.exec(text) : null
  return match ? lineAt(lineStartsOf(text), match.index) + 1 : undefined
})

/**
 * Returns a note for a denied connection if a file of its cluster enables audit mode. This is a text search, because
 * chart values come in many forms and the chart itself may be unavailable.
 */
export function* describeAuditMode(snapshot: Snapshot, { targets }: JoinedTargets): Task<string[]> {
  const { files } = snapshot.project()
  const entryPoints = targets.filter(isEntryPoint)
  const ownPaths = new Set((entryPoints.length > 0 ? entryPoints : targets).flatMap(({ files }) => [...files]))
  // Without an entry point, any file can share the cluster, unless it belongs to an alternative such as another overlay.
  const alternatives = (yield* snapshot.targets()).built.filter(createRepetitionTest(targets))
  const canShareCluster = ({ path }: SourceFile) =>
    ownPaths.has(path) || (entryPoints.length === 0 && !alternatives.some(({ files }) => files.has(path)))
  const candidates = files.filter(canShareCluster)
  const file = candidates.find(candidate => findAuditModeLine(candidate) !== undefined)
  if (!file) return []
  const place = `${snapshot.nameOf(file.path)}:${findAuditModeLine(file)}`
  return [`With Cilium's audit mode, which ${place} enables: logged, and not dropped`]
}
