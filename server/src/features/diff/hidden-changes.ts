/** Finds changes that are hidden by a chart's default values or by a kustomization that omits a file. */

import { formatShortList, unquoted } from '../../analyzers/quoting.ts'
import type { NotCompared } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import { canBeDownloaded, remoteSourceOf } from '../../cluster/gap.ts'
import { mapVersions, otherVersion, type Versions } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { ChangeCoverage, MissCause, ReleaseVariant } from '../../workspace/charts/change-coverage.ts'
import type { PlacedStatement } from '../../workspace/charts/chart-target.ts'
import { type ChartTarget, isChart } from '../../workspace/charts/chart-target.ts'
import { keyOfSource } from '../../workspace/downloads.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Target } from '../../workspace/target.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import type { Span } from '../../yaml/tree.ts'
import { isReadByAnswers } from './account.ts'
import { type ClusterPair, isFileUnchanged } from './cluster-pairs.ts'
import type { ChartVariant } from './invented-values.ts'
import { findPathInOtherVersion } from './moved-charts.ts'

/** A cluster pair with extra chart values or optional parts enabled. */
export interface ToggledPair extends ClusterPair {
  /** The condition that the pair's diff entries depend on, such as "whether vault.enabled=true is set". */
  condition: string
  /** The first changed template line that the extra values enable. */
  place?: ChangedLine | undefined
  /** Missing if the pair is for optional parts of a kustomization. */
  variant?: ChartVariant
}

export interface ChangedLine {
  target: string
  path: string
  line: number
}

export interface HiddenChanges {
  toggled: ToggledPair[]
  notCompared: NotCompared[]
}

/**
 * Finds changes that the default build does not show: in templates that a chart's values disable, and in optional
 * parts of kustomizations. They are returned as further clusters to compare, with those parts enabled.
 */
export function* findHiddenChanges(snapshots: Versions<Snapshot>, pair: ClusterPair): Task<HiddenChanges> {
  const chartChanges = yield* mapTask(pair.after.filter(isChart), after =>
    findChangesBehindValues(snapshots, {
      before: pair.before
        .filter(isChart)
        .find(({ path }) => path === findPathInOtherVersion(after.path, 'after', snapshots)),
      after,
    }),
  )
  return {
    toggled: [...chartChanges.flatMap(({ toggled }) => toggled), ...withOptionalParts(snapshots, pair)],
    notCompared: chartChanges.flatMap(({ notCompared }) => notCompared),
  }
}

/**
 * Searches for values that make a chart execute its changed template lines, and renders the chart with them. Both
 * versions are searched, because removed lines only exist in the old version.
 */
function* findChangesBehindValues(snapshots: Versions<Snapshot>, charts: ChartVariant['charts']): Task<HiddenChanges> {
  const { nameOf } = snapshots.after
  const coverages = yield* mapTask(['after', 'before'] as const, function* (version): Task<ChangeCoverage> {
    const { fileAt } = snapshots[otherVersion(version)].project()
    const chart = charts[version]
    const counterpartOf = (path: string) => fileAt(findPathInOtherVersion(path, version, snapshots))?.text()
    return chart ? yield* chart.coverChanges(counterpartOf) : { renderings: [], missed: [] }
  })
  const target = nameOf(charts.after.path)
  const toChangedLine = ({ file, statement }: PlacedStatement): ChangedLine => ({
    target,
    path: nameOf(file.path),
    line: findFirstLine(file.text(), statement),
  })
  const renderedPairs = yield* mapTask(
    mergeVariants(coverages.flatMap(({ renderings }) => renderings)),
    function* (values) {
      const pair = yield* renderVariant(snapshots, charts, values)
      return { ...pair, place: values.targetStatements[0] && toChangedLine(values.targetStatements[0]) }
    },
  )
  const missed = listFirstMissOfEachFile(coverages).map(({ targetStatement, cause }): NotCompared => {
    const { path, line } = toChangedLine(targetStatement)
    return {
      target,
      reason: `${path}:${line}, ${MISS_REASONS[cause]}`,
      ...(cause === 'values' && { passesDanger: true }),
      // A template that includes a helper of a missing dependency fails with any values.
      ...(cause !== 'cluster' && charts.after.gaps.some(canBeDownloaded) && { needsDownload: true }),
    }
  })
  const dependencies = describeChangedDependencies(charts).map(
    (changed): NotCompared => ({ target, ...changed, needsDownload: true }),
  )
  return { toggled: renderedPairs, notCompared: [...missed, ...dependencies] }
}

const MISS_REASONS: Record<MissCause, string> = {
  cluster: 'which depends on the cluster, the release or a random value',
  failure: "which cannot be rendered with the chart's own values",
  values: 'for which no values were found that enable it',
}

/**
 * Returns one unreached line per file, which is enough to point the user to the file. A cause that fails the danger
 * check takes precedence.
 */
function listFirstMissOfEachFile(coverages: readonly ChangeCoverage[]): ChangeCoverage['missed'] {
  const missed = coverages
    .flatMap(coverage => coverage.missed)
    .toSorted((a, b) => Number(a.cause === 'values') - Number(b.cause === 'values'))
  return distinctBy(missed, ({ targetStatement }) => targetStatement.file.path)
}

/** Deduplicates variants, because both versions of a chart often need the same values. */
function mergeVariants(variants: readonly ReleaseVariant[]): ReleaseVariant[] {
  const keyOf = ({ set, isUpgrade }: ReleaseVariant) => [isUpgrade, ...set.toSorted()].join()
  const enabling = new Set(variants.filter(({ enablesTarget }) => enablesTarget).map(keyOf))
  return distinctBy(variants, keyOf).map(variant => ({ ...variant, enablesTarget: enabling.has(keyOf(variant)) }))
}

/** Renders both versions of a chart with further values, or as an upgrade. */
function* renderVariant(
  snapshots: Versions<Snapshot>,
  installed: ChartVariant['charts'],
  values: ReleaseVariant,
): Task<ToggledPair> {
  const charts = values.isUpgrade
    ? { before: installed.before && (yield* installed.before.asUpgrade()), after: yield* installed.after.asUpgrade() }
    : installed
  const before = charts.before ? [yield* charts.before.withValues(values.set)] : []
  const after = [yield* charts.after.withValues(values.set)]
  const parts = findChangedOptionalParts(snapshots, { before, after })
  return { before, after, parts, condition: describeCondition(values), variant: { charts, values } }
}

/** Formats a variant as a condition, such as "whether vault.enabled=true is set and the release is an upgrade". */
function describeCondition({ set, isUpgrade }: ReleaseVariant): string {
  const ofValues = set.length > 0 ? [`${listAnd(set)} ${set.length > 1 ? 'are' : 'is'} set`] : []
  return `whether ${[...ofValues, ...(isUpgrade ? ['the release is an upgrade'] : [])].join(' and ')}`
}

/**
 * Returns the 1-based line of a span's first non-whitespace character. A template's text node starts with the preceding
 * line break.
 */
function findFirstLine(text: string, { start, end }: Span): number {
  const offset = start + Math.max(text.slice(start, end).search(/\S/), 0)
  return lineAt(lineStartsOf(text), offset) + 1
}

/**
 * Lists a chart's disabled remote dependencies that are new or have a new version. They do not affect the default
 * output, but anyone who enables them gets the new version, so they are reported as not compared.
 */
function describeChangedDependencies({
  before,
  after,
}: {
  before: ChartTarget | undefined
  after: ChartTarget
}): { dependency: string; reason: string }[] {
  const knownSourceKeys = new Set(
    [...(before?.chart.missingSources ?? []), ...after.gaps.flatMap(gap => remoteSourceOf(gap) ?? [])].map(keyOfSource),
  )
  return after.chart.missingSources
    .filter(source => !knownSourceKeys.has(keyOfSource(source)))
    .map(({ name, version }) => ({
      dependency: name,
      reason: `the dependency ${name} ${version} of chart ${after.chart.name}, which is disabled and not in these files`,
    }))
}

/**
 * Returns an extra pair with the changed optional parts enabled. These matter because a file next to a kustomization
 * can be applied manually, and an unused component or commented-out resource can be included later.
 */
function withOptionalParts(snapshots: Versions<Snapshot>, pair: ClusterPair): ToggledPair[] {
  const parts = findChangedOptionalParts(snapshots, pair)
  if (parts.length === 0) return []
  const names = parts.map(snapshots.after.nameOf)
  const condition = `whether ${formatShortList(names, unquoted)} ${names.length > 1 ? 'are' : 'is'} applied`
  return [{ ...pair, parts, condition }]
}

/**
 * Returns the optional parts that contain a changed, relevant object. For Helm output, the rendered text is also
 * compared, because values and downloads can change it while the template stays the same.
 */
function findChangedOptionalParts(snapshots: Versions<Snapshot>, pair: Versions<readonly Target[]>): string[] {
  const resources = mapVersions(version =>
    pair[version].flatMap(target => target.resources).filter(({ optional }) => optional !== undefined),
  )
  const texts = mapVersions(version => new Set(resources[version].map(({ object }) => object.document.text)))
  const isChanged = ({ rendered, document, uri }: KubernetesObject) =>
    (rendered && !(texts.before.has(document.text) && texts.after.has(document.text))) ||
    !isFileUnchanged(resolvePath(uri), snapshots)
  const changed = [...resources.before, ...resources.after].filter(
    ({ object }) => isReadByAnswers(object, snapshots.after) && isChanged(object),
  )
  return [...new Set(changed.flatMap(({ optional }) => optional ?? []))]
}
