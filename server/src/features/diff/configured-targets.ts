/**
 * Makes a diff compare all charts and overlays of a repository, even if .whichrule.yaml only names some of them as
 * targets.
 */

import { createMemo, memoizeByObject } from '../../base/memoize.ts'
import { createReuse } from '../../base/reuse.ts'
import { completedTask, mapTask, onceTask, type Task } from '../../base/task.ts'
import { mapVersions, VERSIONS, type Versions } from '../../objects/changes.ts'
import { findInstallableChart, toReleaseOptions } from '../../workspace/charts/chart-target.ts'
import type { Targets } from '../../workspace/snapshot/find-targets.ts'
import { type Snapshot, withoutConfiguredTargets } from '../../workspace/snapshot/snapshot.ts'
import { groupAllTargets, without } from '../../workspace/targets/group.ts'
import { isPlain, type Target } from '../../workspace/targets/target.ts'
import { isFileUnchanged } from './changed-files.ts'
import type { Comparison } from './comparison.ts'
import { deployVersions } from './layered-values.ts'
import type { DiffSettings } from './settings.ts'

/**
 * Returns snapshots whose targets are the configured ones, and each discovered one unless a configured target reads all
 * of its files. For example, overlays/staging is still compared if only overlays/prod is configured.
 */
export function* addDiscoveredTargets(snapshots: Versions<Snapshot>): Task<Versions<Snapshot>> {
  const { before, after } = mapVersions(version => withoutConfiguredTargets(snapshots[version]))
  if (!before && !after) return snapshots
  const discovery = { before: before ?? snapshots.before, after: after ?? snapshots.after }
  const configured = { before: yield* listConfigured(snapshots.before), after: yield* listConfigured(snapshots.after) }
  const discovered = { before: yield* discovery.before.targets(), after: yield* discovery.after.targets() }
  // A target that is needed in one version is kept in both, so that it does not seem to be added or removed.
  const neededPaths = new Set(VERSIONS.flatMap(version => listUnreadPaths(discovered[version], configured[version])))
  return mapVersions(version =>
    withTargets(discovery[version], mergeTargets(configured[version], discovered[version], neededPaths)),
  )
}

type TopLevelTargets = Pick<Targets, 'built' | 'charts'>

/** Leaves out plain files, because only discovery knows whether another target applies them. */
function* listConfigured(snapshot: Snapshot): Task<TopLevelTargets> {
  if (!snapshot.settings.targets) return { built: [], charts: [] }
  const { built, charts } = yield* snapshot.targets()
  return { built: built.filter(target => !isPlain(target) || target.files.size === 0), charts }
}

type TargetFiles = Pick<Target, 'path' | 'files'>

const findReader = <T extends TargetFiles>({ files }: TargetFiles, configured: readonly T[]): T | undefined =>
  configured.find(candidate => [...files].every(path => candidate.files.has(path)))

/** Lists the paths of the discovered targets whose files no single configured target reads. */
function listUnreadPaths(discovered: TopLevelTargets, { built, charts }: TopLevelTargets): string[] {
  const targets = [...discovered.built, ...discovered.charts]
  return targets.flatMap(target => (findReader(target, [...built, ...charts]) ? [] : target.path))
}

/**
 * A configured target takes the place of the discovered targets that it reads, in the lists and in the groups. The order
 * and the names of targets decide which of them are joined, and a configuration must not change that.
 */
function mergeTargets(configured: TopLevelTargets, discovered: Targets, neededPaths: ReadonlySet<string>): Targets {
  const replace = <T extends TargetFiles>(targets: readonly T[], replacements: readonly T[]) => [
    ...new Set(
      targets.flatMap(target => (neededPaths.has(target.path) ? target : (findReader(target, replacements) ?? []))),
    ),
  ]
  const names = new Set(configured.built.map(({ path }) => path))
  const rename = (target: Target) =>
    names.has(target.path) && !configured.built.includes(target) ? asFolder(target) : target
  const replaceBuilt = (targets: readonly Target[]) => replace(targets, configured.built).map(rename)
  const built = replaceBuilt(discovered.built)
  // For example, an overlay that Flux deploys, or that another overlay includes.
  const included = without(configured.built, built)
  return {
    ...discovered,
    built: [...built, ...included],
    charts: [...new Set([...replace(discovered.charts, configured.charts), ...configured.charts])],
    grouped: onceTask(function* () {
      const { groups } = yield* discovered.grouped()
      const withPlainFiles = included.length > 0 ? yield* groupAllTargets([...included, ...built.filter(isPlain)]) : []
      const ofIncluded = withPlainFiles.filter(group => group.some(target => included.includes(target)))
      return { groups: [...groups.map(replaceBuilt), ...ofIncluded], layout: createReuse() }
    }),
  }
}

/** Versions of a target are paired by their path, so the folder "prod/" must differ from the configured target "prod". */
const asFolder = memoizeByObject((target: Target): Target => ({ ...target, path: `${target.path}/` }))

function withTargets(base: Snapshot, targets: Targets): Snapshot {
  const snapshot: Snapshot = { ...base, targets: () => completedTask(targets), memo: work => memo(work) }
  const memo = createMemo(snapshot)
  return snapshot
}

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
    const withDefaults = mapVersions(version =>
      findInstallableChart(definition, true, snapshots[version].project(), snapshots[version].memo(createReuse)),
    )
    const variant = { name: 'the default values', isWhatIf: true }
    return { ...(yield* deployVersions(withDefaults, toReleaseOptions(settings))), variant }
  })
}
