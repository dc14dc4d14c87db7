import { failsInRealTool, type Gap, isBuildError } from '../../cluster/gap.ts'
import type { Versions } from '../../objects/changes.ts'
import { findAbsence } from '../../workspace/files/absence.ts'
import { isInsideFolder } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { Target } from '../../workspace/targets/target.ts'
import type { Comparison } from './inputs/comparison.ts'
import type { DiffSettings } from './settings.ts'

/** Whether the real tool fails at a gap of a target that it built before the change. */
export function isBrokenByChange(gap: Gap, target: Target, { variant, before }: Comparison): boolean {
  const wasBuilt = ({ path, gaps }: Target) =>
    path === target.path && !gaps.some(oldGap => isBuildError(oldGap) && failsInRealTool(oldGap, gaps))
  return !variant && failsInRealTool(gap, target.gaps) && before.some(wasBuilt)
}

/** Whether a gap is for a missing path that is generated, or that is in a part of the repository that was not searched. */
export function mayExistElsewhere(
  { cause }: Gap,
  snapshots: Versions<Snapshot>,
  { completeFolders, isMissing }: Pick<DiffSettings, 'completeFolders' | 'isMissing'>,
): boolean {
  const path = 'path' in cause ? cause.path : undefined
  if (path !== undefined && isGenerated(path, snapshots)) return true
  if (path === undefined || !completeFolders || (cause.type === 'missing' && isMissing?.(path))) return false
  return !completeFolders.some(folder => isInsideFolder(path, folder) && !path.startsWith('../', folder.length))
}

/** A script that names a deleted file may only read it. */
function isGenerated(path: string, { before, after }: Versions<Snapshot>): boolean {
  const absence = findAbsence(path, after.settings)
  const isDeleted = before.project().has(path) || before.project().kustomizationAt(path) !== undefined
  return absence === 'ignored' || (absence === 'scripted' && !isDeleted)
}
