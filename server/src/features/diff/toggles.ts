/**
 * Adds comparisons for changed objects that are disabled by default. For example, a chart is also compared with
 * networkPolicy.enabled=true, and a kustomization with a file that it does not list.
 */

import { formatShortList, unquoted } from '../../analyzers/shared/quoting.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { groupBy } from '../../base/group-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import { canBeDownloaded, remoteSourceOf } from '../../cluster/gap.ts'
import {
  createObjectChanges,
  formatKindAndName,
  mapVersions,
  otherVersion,
  VERSIONS,
  type Version,
  type Versions,
} from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { ChangeCoverage } from '../../workspace/charts/change-coverage.ts'
import { type ChartTarget, isChart, type PlacedStatement } from '../../workspace/charts/chart-target.ts'
import { deployerKindOf } from '../../workspace/files/deployers.ts'
import { keyOfSource } from '../../workspace/files/downloads.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { appliedObjects, type Target } from '../../workspace/targets/target.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import { isFileUnchanged } from './changed-files.ts'
import type { Comparison, Variants } from './comparison.ts'
import { findPathInOtherVersion } from './moved-charts.ts'
import { isReadByAnswers } from './uncompared-files.ts'

/**
 * Returns a comparison for each set of toggles that makes a chart run its changed lines, and lists the changed lines
 * that no toggle enables. A comparison is a what-if unless both versions have its toggles as booleans, and they enable
 * a line.
 */
export function* flipToggles(snapshots: Versions<Snapshot>, cluster: Comparison, after: ChartTarget): Task<Variants> {
  const oldPath = findPathInOtherVersion(after.path, 'after', snapshots)
  const before = cluster.before.filter(isChart).find(({ path }) => path === oldPath)
  // Both versions are searched, because removed lines only exist in the old one.
  const coverages = [
    yield* coverVersion(after, 'after', snapshots),
    ...(before ? [yield* coverVersion(before, 'before', snapshots)] : []),
  ]
  const renderingsByName = groupBy(
    coverages.flatMap(({ renderings }) => renderings),
    ({ set }) => listAnd(set.toSorted()),
  )
  const comparisons = yield* mapTask([...renderingsByName], function* ([name, renderings]): Task<Comparison> {
    const set = renderings[0]?.set ?? []
    const isInBothVersions = before?.hasToggles(set) && after.hasToggles(set)
    return {
      ...cluster,
      variant: { name, isWhatIf: !isInBothVersions || renderings.every(({ onlyDisables }) => onlyDisables) },
      before: before ? [yield* before.withValues(set)] : [],
      after: [yield* after.withValues(set)],
    }
  })
  const { nameOf } = snapshots.after
  const omissions = [
    ...describeMissedLines(coverages, after, nameOf),
    ...describeChangedDependencies(before, after),
    ...distinctBy(
      comparisons.flatMap(comparison => describeToggledApplications(comparison, cluster)),
      ({ reason }) => reason,
    ),
  ]
  return { comparisons, notCompared: omissions.map(omission => ({ target: nameOf(after.path), ...omission })) }
}

function coverVersion(chart: ChartTarget, version: Version, snapshots: Versions<Snapshot>) {
  const { fileAt } = snapshots[otherVersion(version)].project()
  return chart.coverChanges(path => fileAt(findPathInOtherVersion(path, version, snapshots))?.text())
}

/** Names the first line of each file that has changed statements whose effect is unknown. */
function describeMissedLines(coverages: readonly ChangeCoverage[], chart: ChartTarget, nameOf: Snapshot['nameOf']) {
  const statements = coverages.flatMap(({ missed }) => missed)
  const limit = coverages.some(({ isCut }) => isCut) ? ', or was not tried because the change is too large' : ''
  const id = `depends on other values or on the cluster${limit}`
  const names = distinctBy(statements, ({ file }) => file.path).map(
    placed => `${nameOf(placed.file.path)}:${findFirstLine(placed)}`,
  )
  return names.map(name => ({
    reason: `${name}, which ${id}`,
    sharedCause: { id, name },
    // A template that includes a helper of a missing dependency fails with any values.
    ...(chart.gaps.some(canBeDownloaded) && { needsDownload: true as const }),
  }))
}

/** Returns a statement's 1-based line. A template's text node starts with the preceding line break, which is skipped. */
function findFirstLine({ file, statement: { start, end } }: PlacedStatement): number {
  const text = file.text()
  return lineAt(lineStartsOf(text), start + Math.max(text.slice(start, end).search(/\S/), 0)) + 1
}

/** Lists the Flux and Argo CD applications that only change with the toggles, because only real ones are followed. */
function describeToggledApplications(toggled: Comparison, cluster: Comparison) {
  const listApplications = (targets: readonly Target[]) => targets.flatMap(appliedObjects).filter(deployerKindOf)
  const applications = mapVersions(version => listApplications(toggled[version]))
  const changes = createObjectChanges(applications)
  return VERSIONS.flatMap(version => {
    const realTexts = new Set(listApplications(cluster[version]).map(({ document }) => document.text))
    return applications[version]
      .filter(object => !realTexts.has(object.document.text))
      .filter(object => changes.differs({ version, object, path: [...object.path, 'spec'] }))
      .map(object => ({ reason: `the objects of ${formatKindAndName(object)} with ${toggled.variant?.name}` }))
  })
}

/**
 * Lists a chart's disabled remote dependencies that are new or have a new version. They do not affect the default
 * output, but anyone who enables them gets the new version.
 */
function describeChangedDependencies(before: ChartTarget | undefined, after: ChartTarget) {
  const knownSourceKeys = new Set(
    [
      ...(before?.chart.missingSources.map(({ source }) => source) ?? []),
      ...after.gaps.flatMap(gap => remoteSourceOf(gap) ?? []),
    ].map(keyOfSource),
  )
  return after.chart.missingSources
    .map(({ source }) => source)
    .filter(source => !knownSourceKeys.has(keyOfSource(source)))
    .map(({ name, version }) => ({
      dependency: name,
      reason: `the dependency ${name} ${version} of chart ${after.chart.name}, which is disabled and not in these files`,
      needsDownload: true as const,
    }))
}

/**
 * Returns a what-if with the changed optional parts enabled. A file next to a kustomization can be applied manually, and
 * an unused component or commented-out resource can be included later.
 */
export function withOptionalParts(snapshots: Versions<Snapshot>, base: Comparison): Comparison[] {
  const resources = mapVersions(version =>
    base[version].flatMap(target => target.resources).filter(({ optional }) => optional !== undefined),
  )
  // Values and downloads can change Helm's output while the template stays the same.
  const texts = mapVersions(version => new Set(resources[version].map(({ object }) => object.document.text)))
  const isChanged = ({ rendered, document, uri }: KubernetesObject) =>
    (rendered && !(texts.before.has(document.text) && texts.after.has(document.text))) ||
    !isFileUnchanged(resolvePath(uri), snapshots)
  const changed = [...resources.before, ...resources.after].filter(
    ({ object }) => isReadByAnswers(object, snapshots.after) && isChanged(object),
  )
  const parts = [...new Set(changed.flatMap(({ optional }) => optional ?? []))]
  const partNames = formatShortList(parts.map(snapshots.after.nameOf), unquoted)
  const applied = `${partNames} applied`
  const areDeleted = !base.variant && !resources.after.some(({ optional = '' }) => parts.includes(optional))
  const condition = areDeleted ? `${partNames} ${parts.length > 1 ? 'were' : 'was'} applied until now` : undefined
  const name = listAnd([...new Set([base.variant?.name ?? applied, applied])])
  return parts.length > 0 ? [{ ...base, variant: { name, condition, isWhatIf: true }, parts }] : []
}
