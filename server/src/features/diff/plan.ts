import type { Task } from '../../base/task.ts'
import { mapVersions, type Versions } from '../../objects/changes.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { isSameFile } from '../../workspace/source-file.ts'
import type { Target } from '../../workspace/target.ts'
import { type ClusterPair, pairClusters } from './cluster-pairs.ts'
import type { DiffSettings } from './settings.ts'
import { pairValuesFiles } from './values-files.ts'

export interface DiffPlan {
  /** The clusters that have a changed target. */
  changed: readonly ClusterPair[]
  /** Everything to compare: the changed clusters, and each chart with a changed values file that no target reads. */
  pairs: readonly ClusterPair[]
  /** The targets of all clusters, changed or not. A changed file outside of them is reported as not compared. */
  covered: Versions<readonly Target[]>
}

/** Plans the comparison of two versions of the files. */
export function* planDiff(snapshots: Versions<Snapshot>, settings: DiffSettings): Task<DiffPlan> {
  const allPairs = yield* pairClusters(snapshots, settings)
  const changed = allPairs.filter(isChangedPair)
  const ofValuesFiles = settings.target === undefined ? yield* pairValuesFiles(snapshots, allPairs, settings) : []
  return {
    changed,
    pairs: [...changed, ...ofValuesFiles],
    covered: mapVersions(version => [...new Set([...allPairs, ...ofValuesFiles].flatMap(pair => pair[version]))]),
  }
}

/**
 * Replaces planned pairs with the queried pairs (`asked`) that cover them. A query can imply a release name or
 * namespace that no file states, so its pair supersedes the default release.
 */
export function withAskedPairs(plan: DiffPlan, asked: readonly ClusterPair[]): DiffPlan {
  const askedPaths = new Set(asked.flatMap(pair => pair.after.map(({ path }) => path)))
  const hasOtherChange = ({ before, after }: ClusterPair) =>
    after.some(target => !before.includes(target) && !askedPaths.has(target.path))
  const replace = (pairs: readonly ClusterPair[]) => [...asked.filter(isChangedPair), ...pairs.filter(hasOtherChange)]
  return { ...plan, changed: replace(plan.changed), pairs: replace(plan.pairs) }
}

const isChangedPair = ({ before, after }: Versions<readonly Target[]>): boolean =>
  before.length !== after.length || before.some(target => !after.includes(target))

/** Whether any file or configured target differs. */
export function hasChanges({ before, after }: Versions<Snapshot>): boolean {
  if (JSON.stringify(before.settings.targets) !== JSON.stringify(after.settings.targets)) return true
  return (
    before.files.size !== after.files.size ||
    [...after.files].some(([uri, file]) => !isSameFile(file, before.files.get(uri)))
  )
}
