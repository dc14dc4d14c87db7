import type { Task } from '../../base/task.ts'
import { mapVersions, type Versions } from '../../objects/changes.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { isSameFile } from '../../workspace/source-file.ts'
import { type ClusterPair, pairClusters } from './cluster-pairs.ts'
import type { DiffSettings } from './settings.ts'
import { pairValuesFiles } from './values-files.ts'

export interface DiffPlan {
  /** The clusters that have a changed deployment. */
  changed: readonly ClusterPair[]
  /** Everything to compare: the changed clusters, and each chart with a changed values file that no deployment reads. */
  pairs: readonly ClusterPair[]
  /** The deployments of all clusters, changed or not. A changed file outside of them is reported as not compared. */
  covered: Versions<readonly Deployment[]>
}

/** Plans the comparison of two versions of the files. */
export function* planDiff(snapshots: Versions<Snapshot>, settings: DiffSettings): Task<DiffPlan> {
  const allPairs = yield* pairClusters(snapshots, settings)
  const changed = allPairs.filter(isChangedPair)
  const ofValuesFiles = settings.deployment === undefined ? yield* pairValuesFiles(snapshots, allPairs, settings) : []
  return {
    changed,
    pairs: [...changed, ...ofValuesFiles],
    covered: mapVersions(version => [...new Set([...allPairs, ...ofValuesFiles].flatMap(pair => pair[version]))]),
  }
}

/**
 * Replaces the planned pairs that `asked` covers. A query can give a release name or namespace that no file states, and its pair
 * then takes the place of the default release.
 */
export function withAskedPairs(plan: DiffPlan, asked: readonly ClusterPair[]): DiffPlan {
  const askedPaths = new Set(asked.flatMap(pair => pair.after.map(({ path }) => path)))
  const hasOtherChange = ({ before, after }: ClusterPair) =>
    after.some(deployment => !before.includes(deployment) && !askedPaths.has(deployment.path))
  const replace = (pairs: readonly ClusterPair[]) => [...asked.filter(isChangedPair), ...pairs.filter(hasOtherChange)]
  return { ...plan, changed: replace(plan.changed), pairs: replace(plan.pairs) }
}

const isChangedPair = ({ before, after }: Versions<readonly Deployment[]>): boolean =>
  before.length !== after.length || before.some(deployment => !after.includes(deployment))

/** Whether any file or configured deployment differs. */
export function hasChanges({ before, after }: Versions<Snapshot>): boolean {
  if (JSON.stringify(before.settings.deployments) !== JSON.stringify(after.settings.deployments)) return true
  return (
    before.files.size !== after.files.size ||
    [...after.files].some(([uri, file]) => !isSameFile(file, before.files.get(uri)))
  )
}
