/** Pairs the chart releases that a change affects, however they are installed. */

import { distinctBy } from '../../base/distinct-by.ts'
import { once } from '../../base/memoize.ts'
import { otherVersion, type Version, type Versions } from '../../objects/changes.ts'
import { type ChangedStatements, findChangedStatements } from '../../workspace/charts/changed-statements.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { findChangedInputKeys, inputsOfReleaseValues } from '../../workspace/targets/gap-inputs.ts'
import { type ChartRelease, listReleases } from '../../workspace/targets/resource.ts'
import type { Target } from '../../workspace/targets/target.ts'
import type { Comparison } from './inputs/comparison.ts'
import { findChartCounterpart } from './inputs/moved-charts.ts'

/** A release that only one side of a comparison has in this form. */
export interface ChangedRelease {
  release: ChartRelease
  version: Version
  target: Target
  comparison: Comparison
  /** The keys that the release itself sets differently. */
  changedKeys: readonly string[]
  /** False if the chart is added or removed. */
  isInBothVersions: boolean
  findStatements(): ChangedStatements | undefined
}

/** Removed lines only exist in the old version. The new one comes first, so that its line numbers are printed. */
export function listChangedReleases(
  snapshots: Versions<Snapshot>,
  comparisons: readonly Comparison[],
): ChangedRelease[] {
  const releases = (['after', 'before'] as const).flatMap(version =>
    comparisons.flatMap(comparison => {
      const otherReleases = listReleases(comparison[otherVersion(version)])
      return comparison[version].flatMap(target =>
        (target.releases ?? [])
          .filter(release => !otherReleases.includes(release))
          .map(release => ({ release, version, target, comparison, otherReleases })),
      )
    }),
  )
  return distinctBy(releases, ({ release }) => release).map(({ otherReleases, ...fields }) => {
    const { release, version } = fields
    const counterpart = findCounterpart(release, otherReleases)
    const changedKeys = counterpart
      ? findChangedInputKeys(inputsOfReleaseValues(counterpart.release), inputsOfReleaseValues(release.release))
      : []
    const isSameChart = counterpart?.chart.name === release.chart.name
    const chart = findChartCounterpart(release.chart, version, snapshots, isSameChart ? counterpart.chart : undefined)
    const findStatements = once(() => findChangedStatements(release.chart, chart, changedKeys))
    return { ...fields, changedKeys, isInBothVersions: chart.exists, findStatements }
  })
}

/** Finds the release of the same name, preferably in the same namespace. A renamed release still has its chart. */
function findCounterpart(
  { release, chart }: ChartRelease,
  candidates: readonly ChartRelease[],
): ChartRelease | undefined {
  const namesakes = candidates.filter(candidate => candidate.release.name === release.name)
  const alike = namesakes.length > 0 ? namesakes : candidates.filter(candidate => candidate.chart.name === chart.name)
  return alike.find(candidate => candidate.release.namespace === release.namespace) ?? alike[0]
}
