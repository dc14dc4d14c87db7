/** Finds the changed policies that nothing deploys. */

import { formatShortList, unquoted } from '../../analyzers/shared/quoting.ts'
import type { Task } from '../../base/task.ts'
import { type Gap, isNotEvaluated } from '../../cluster/gap.ts'
import type { Versions } from '../../objects/changes.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { isEnabled, isEntryPoint } from '../../workspace/targets/target.ts'
import { isFileUnchanged } from './inputs/changed-files.ts'

/**
 * Returns a note about changed policies that no Flux or Argo CD entry point reaches. Returns [] if the repository has
 * no entry points, or if a plugin may read the files.
 */
export function* describeUndeployedChanges(snapshots: Versions<Snapshot>): Task<string[]> {
  const { after } = snapshots
  const deployed = (yield* after.targets()).built.filter(isEnabled).filter(isEntryPoint)
  const mayReadAnyFile = (gap: Gap) => isNotEvaluated(gap) && gap.scope.kinds === undefined
  if (deployed.length === 0 || deployed.some(({ gaps }) => gaps.some(mayReadAnyFile))) return []
  const paths = [...after.files.values()]
    .filter(({ path }) => !deployed.some(({ files }) => files.has(path)) && !isFileUnchanged(path, snapshots))
    .filter(file => file.objects().some(object => after.reader.policyOf(object)?.analyzer.storage))
    .map(({ path }) => after.nameOf(path))
  return paths.length > 0 ? [`Changed, but not reached by Flux or Argo CD: ${formatShortList(paths, unquoted)}.`] : []
}
