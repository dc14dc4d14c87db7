/** Finds the targets that separate arguments of a command line name, as in `check --helm shop -f namespaces.yaml`. */

import { runSync } from '../../base/task.ts'
import type { ReleaseOptions } from '../charts/chart-target.ts'
import { listCheckedReleases } from '../charts/checked-release.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import { createRepetitionTest } from '../targets/conflicts.ts'
import { isPlain, type Target } from '../targets/target.ts'

type NameableTarget = Pick<Target, 'source' | 'path' | 'files'>

/**
 * Creates a function that lists the other named targets that share a cluster with a named one: all but its alternatives.
 * A target that is only inside a named folder has none. Plain files are not listed for each other, because they are
 * joined anyway.
 */
export function createNamedTargetFinder(snapshot: Snapshot) {
  const { input } = snapshot.settings
  const namedPaths = new Set(input === undefined ? [] : snapshot.settings.namedPaths)
  const isNamed = ({ source, path, files }: NameableTarget) =>
    input === 'options' || namedPaths.has(path) || (source === 'files' && !files.isDisjointFrom(namedPaths))
  const { built, charts } = runSync(snapshot.targets())
  const namedTargets = built.filter(isNamed)
  const namedCharts = charts.filter(chart => isNamed({ ...chart, source: 'chart' }))
  const namedBuilds = namedTargets.filter(target => !isPlain(target))
  return (target: Target, releaseOptions: ReleaseOptions): Target[] => {
    if (!isNamed(target)) return []
    const releases = namedCharts
      .filter(({ path }) => path !== target.path)
      .flatMap(chart => runSync(listCheckedReleases(chart, releaseOptions))[0]?.target ?? [])
    const candidates = [...(isPlain(target) ? namedBuilds : namedTargets), ...releases]
    if (candidates.length === 0) return []
    const isAlternative = createRepetitionTest([target])
    return candidates.filter(candidate => candidate !== target && !isAlternative(candidate))
  }
}
