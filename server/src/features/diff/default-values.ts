/** Compares a configured chart with its default values too. */

import { createReuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { mapVersions, type Versions } from '../../objects/changes.ts'
import { findInstallableChart, toReleaseOptions } from '../../workspace/charts/chart-target.ts'
import { folderPath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { isFileUnchanged } from './inputs/changed-files.ts'
import type { Comparison } from './inputs/comparison.ts'
import { findPathInOtherVersion } from './inputs/moved-charts.ts'
import { deployVersions } from './layered-values.ts'
import type { DiffSettings } from './settings.ts'

/**
 * Returns a what-if with the default values for each configured chart that changed, because the configured values can
 * hide the change. It keeps the configured release and namespace, so that equal entries are listed once.
 */
export function* pairDefaultValues(snapshots: Versions<Snapshot>, settings: DiffSettings): Task<Comparison[]> {
  const { charts } = yield* snapshots.after.targets()
  const changedCharts = charts
    .filter(({ definition }) => definition.values?.length || definition.set?.length)
    .filter(({ chart }) => !chart.files.every(({ path }) => isFileUnchanged(path, snapshots)))
  return yield* mapTask(changedCharts, function* ({ definition: { values, set, ...definition } }) {
    const oldFolder = findPathInOtherVersion(folderPath(definition.helm ?? ''), 'after', snapshots)
    const definitions = { before: { ...definition, helm: oldFolder }, after: definition }
    const withDefaults = mapVersions(version =>
      findInstallableChart(
        definitions[version],
        true,
        snapshots[version].project(),
        snapshots[version].memo(createReuse),
      ),
    )
    const variant = { name: 'the default values', isWhatIf: true }
    return { ...(yield* deployVersions(withDefaults, toReleaseOptions(settings))), variant }
  })
}
