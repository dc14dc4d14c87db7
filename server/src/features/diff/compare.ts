/** Compares one cluster, or one standalone policy, before and after a change. */

import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { Compared, DiffDraft, EntryDraft } from '../../analyzers/diff.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { Diff, DiffLocation, NotCompared } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { EMPTY_CLUSTER, EMPTY_PART } from '../../cluster/cluster.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import {
  type Cause,
  createObjectChanges,
  formatKindAndName,
  mapVersions,
  otherVersion,
  VERSIONS,
  type Versions,
} from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isChart } from '../../workspace/charts/chart-target.ts'
import { getClusterPart, placeInNamespace, policyObjects } from '../../workspace/cluster.ts'
import { resolveServerSettings, resolveVersionRange } from '../../workspace/options.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { admittedPolicies, validatePolicies } from '../../workspace/target-selection/admitted.ts'
import { type ChosenCluster, joinTargets } from '../../workspace/target-selection/chosen-cluster.ts'
import { listPolicyKinds } from '../../workspace/target-selection/contents.ts'
import { type ChangedGap, findChangedGaps, isOfHalfDownloadedChart, withBuildFailures } from './changed-gaps.ts'
import { findChangedAddresses } from './changed-sources.ts'
import type { ClusterPair } from './cluster-pairs.ts'
import { type ChangedLine, findHiddenChanges } from './hidden-changes.ts'
import { markOptInEffects, printsInventedLabel } from './invented-values.ts'
import { findJoinedPairs } from './joined-pairs.ts'
import { createClusterLocator, createLocator } from './locate.ts'
import { keepNewEntries, mergeDiffs } from './merge.ts'
import { findChangedCopies } from './repeated-objects.ts'
import type { DiffSettings } from './settings.ts'
import type { StandalonePair } from './standalone-pairs.ts'
import { findUnusedDeployerFields } from './unused-fields.ts'

/** A cluster's diff. `rejectedCount` is the number of policies that kube-apiserver rejects after the change. */
export type ClusterDiff = Partial<Diff> & { rejectedCount: number }

/**
 * Compares one cluster before and after, with each analyzer whose objects changed. Changes to unreadable sources (gaps)
 * are listed as not compared, and a changed object that kube-apiserver rejects gets a note.
 */
export function* diffCluster(
  snapshots: Versions<Snapshot>,
  pair: ClusterPair,
  settings: DiffSettings,
): Task<ClusterDiff> {
  const clusters = mapVersions(version => joinTargets(snapshots[version], pair[version], pair.parts ?? []))
  const { target } = settings
  const givenNamespace =
    pair.namespace ?? settings.namespace ?? (typeof target === 'object' ? target.namespace : undefined)
  const namespace = givenNamespace ?? [...pair.after, ...pair.before].find(isChart)?.namespace ?? FILES_NAMESPACE
  const objects = mapVersions(version =>
    Array.from(clusters[version].sources.keys(), object => placeInNamespace(object, namespace)),
  )
  const changes = createObjectChanges(objects)
  const analyzerResults = yield* mapTask(affectedAnalyzers(clusters, snapshots.after), analyzer =>
    compareWithAnalyzer(analyzer, clusters, { ...settings, namespace }, { changes, except: pair.except ?? [] }),
  )
  const drafts: DiffDraft[] = analyzerResults.map(({ draft }) => draft)
  const { toEntry, targetOf, locationOf, assumptions } = createClusterLocator(snapshots, clusters, settings)
  const gaps = findChangedGaps(snapshots, pair, changes)
  const analyzerOmissions = drafts
    .flatMap(draft => draft.notCompared ?? [])
    .map(omission => ({ ...omission, target: targetOf(omission.cause.object) }))
  const unevaluatedChanges = [
    ...findChangedAddresses(objects, changes, pair.after, snapshots.after),
    ...findUnusedDeployerFields(objects.after, changes),
    ...findChangedCopies(pair, snapshots.after),
  ].map(({ object, reason }) => ({
    target: targetOf(object),
    reason,
    cause: changes.causes([{ version: 'after', object, path: object.path }])[0],
  }))
  const isHidden = ({ causes: [cause] }: Pick<EntryDraft<unknown>, 'causes'>) =>
    isOfHalfDownloadedChart(cause, gaps, changes, snapshots[cause.version])
  const toLocatedEntries = <Entry>(entries: readonly EntryDraft<Entry>[]) =>
    entries
      .filter(draft => !isHidden(draft))
      .map(draft => withBuildFailures(toEntry(draft), draft.causes[0], gaps, changes))
  // If only the new version of a chart is downloaded, the old version's gap looks like a harmless removal. But it
  // replaces the hidden entries, so it must fail the danger check.
  const hidesEntries = drafts.some(({ permissions = [], connections = [] }) =>
    [...permissions, ...connections].some(isHidden),
  )
  const reportedGaps = hidesEntries ? gaps.map(gap => ({ ...gap, passesDanger: false })) : gaps
  return {
    permissions: toLocatedEntries(drafts.flatMap(draft => draft.permissions ?? [])),
    connections: toLocatedEntries(drafts.flatMap(draft => draft.connections ?? [])),
    drivers: toLocatedEntries(drafts.flatMap(draft => draft.drivers ?? [])),
    notCompared: [...analyzerOmissions, ...reportedGaps, ...unevaluatedChanges].map(gap =>
      toNotCompared(gap, locationOf),
    ),
    assumptions: assumptions(),
    rejectedCount: analyzerResults.flatMap(({ rejected }) => rejected).length,
    notes: analyzerResults
      .flatMap(({ rejected }) =>
        rejected.filter(object => changes.isChanged('after', placeInNamespace(object, namespace))),
      )
      .map(
        object =>
          `kube-apiserver rejects ${formatKindAndName(object)}, so it counts as missing. "whichrule check" shows why.`,
      )
      .concat(drafts.flatMap(draft => draft.notes ?? [])),
  }
}

const toNotCompared = (
  { target, reason, cause, isError, needsDownload, dependency, passesDanger }: ChangedGap,
  locate: (cause: Cause) => DiffLocation,
): NotCompared => ({
  target,
  reason,
  ...(cause && { location: locate(cause) }),
  ...(dependency !== undefined && { dependency }),
  ...(isError && { isError: true }),
  ...(needsDownload && { needsDownload: true }),
  ...(passesDanger && { passesDanger: true }),
})

/**
 * Returns the analyzers whose results may have changed. This is an optimization: a changed binding cannot affect
 * connections, and comparing all connections of a large cluster takes seconds.
 */
function affectedAnalyzers(clusters: Versions<ChosenCluster>, { reader }: Snapshot): readonly Analyzer[] {
  const gaps = mapVersions(version =>
    clusters[version].targets.flatMap(target => target.gaps.map(({ id }) => id)).join(),
  )
  if (gaps.before !== gaps.after) return analyzers
  const objects = mapVersions(version => {
    const { sources, targets } = clusters[version]
    return new Set([...sources.keys(), ...targets.flatMap(({ embedded = [] }) => embedded)])
  })
  const changed = VERSIONS.flatMap(version =>
    [...objects[version]].filter(object => !objects[otherVersion(version)].has(object)),
  )
  const canAffect = (analyzer: Analyzer, object: KubernetesObject) => {
    const owner = reader.policyOf(object)?.analyzer
    if (owner === undefined) return object.kind !== 'ConfigMap' && getClusterPart(object) !== EMPTY_PART
    return owner === analyzer || listPolicyKinds(analyzer.id).includes(object.kind ?? '')
  }
  return analyzers.filter(analyzer => changed.some(object => canAffect(analyzer, object)))
}

/**
 * Runs one analyzer's diff on the policies that kube-apiserver accepts in each version. Also returns the policies that
 * it rejects after the change.
 */
function* compareWithAnalyzer(
  analyzer: Analyzer,
  clusters: Versions<ChosenCluster>,
  settings: DiffSettings & { namespace: string },
  common: Pick<Compared, 'changes' | 'except'>,
) {
  if (!analyzer.questions.diff || !analyzer.storage) return { draft: {}, rejected: [] }
  const { namespace } = settings
  const server = resolveServerSettings(settings)
  for (const version of VERSIONS) yield* validatePolicies(clusters[version].read(), analyzer, server)
  const admissionResults = mapVersions(version => admittedPolicies(clusters[version].read(), analyzer, server))
  yield
  const versions = mapVersions(version => {
    const cluster = admissionResults[version].accepted.appliedTo(namespace)
    return { objects: cluster.memo(policyObjects), context: { ...server, cluster: cluster.manifests } }
  })
  return {
    draft: yield* analyzer.questions.diff({ ...versions, ...common }),
    rejected: admissionResults.after.rejected,
  }
}

/**
 * Extends a diff with the changes in disabled templates and files, by comparing again with values such as
 * networkPolicy.enabled=true. Those values are guessed, so if they break the chart or put an invented label into a
 * policy, the changed line is listed as not compared.
 */
export function* addDisabledChanges(
  snapshots: Versions<Snapshot>,
  pair: ClusterPair,
  defaultDiff: ClusterDiff,
  settings: DiffSettings,
): Task<Diff> {
  const diffs: Partial<Diff>[] = [defaultDiff]
  const { toggled: toggledPairs, notCompared } = yield* findHiddenChanges(snapshots, pair)
  const uncomparedLines: ChangedLine[] = []
  for (const { place: changedLine, variant, condition, ...toggledPair } of toggledPairs) {
    const diff = yield* diffWithRelatedTargets(snapshots, { ...pair, ...toggledPair }, settings)
    const isBroken = changedLine !== undefined && isBrokenByValues(diff, defaultDiff)
    const hasInventedLabel =
      variant !== undefined && printsInventedLabel([...toggledPair.before, ...toggledPair.after], variant)
    if (changedLine && (isBroken || hasInventedLabel)) uncomparedLines.push(changedLine)
    if (isBroken) continue
    const usableDiff = mergeDiffs([{ ...diff, ...(hasInventedLabel && { connections: [] }) }])
    const effects = mergeDiffs([keepNewEntries(usableDiff, mergeDiffs(diffs), [condition])])
    diffs.push(variant ? yield* markOptInEffects(effects, variant, snapshots.after) : effects)
  }
  const firstOfEachFile = distinctBy(uncomparedLines, ({ path }) => path)
  return mergeDiffs([...diffs, { notCompared: [...notCompared, ...firstOfEachFile.map(asNotCompared)] }])
}

/**
 * Compares a cluster alone, and again with the other charts and overlays that its changes affect, such as a chart whose
 * pods a changed policy selects. Those may not be deployed, so they can add entries but never remove any.
 */
export function* diffWithRelatedTargets(
  snapshots: Versions<Snapshot>,
  pair: ClusterPair,
  settings: DiffSettings,
): Task<ClusterDiff> {
  const isolatedDiff = yield* diffCluster(snapshots, pair, settings)
  // A target that the user has selected is only compared alone.
  const extendedPairs = settings.target === undefined ? yield* findJoinedPairs(snapshots, pair, settings) : []
  let diff = normalizeDiff(isolatedDiff)
  for (const extendedPair of extendedPairs) {
    const extendedDiff = normalizeDiff(yield* diffCluster(snapshots, extendedPair, settings))
    // A note such as "no binding in these files grants it" may no longer be true.
    const notes = diff.notes.filter(note => extendedDiff.notes.includes(note))
    diff = mergeDiffs([{ ...diff, notes }, keepNewEntries(extendedDiff, diff, [])])
  }
  return { ...diff, rejectedCount: isolatedDiff.rejectedCount }
}

/** Adds the missing lists of a diff, removes duplicate entries, and puts dangerous entries first. */
const normalizeDiff = (diff: Partial<Diff>): Diff => mergeDiffs([diff])

/**
 * Checks whether generated values cause new build errors or rejected policies. A template that outputs its values
 * verbatim needs real values, so the diff would only reflect the placeholders.
 */
function isBrokenByValues(toggled: ClusterDiff, plain: ClusterDiff): boolean {
  const errorsIn = ({ notCompared = [] }: ClusterDiff) => notCompared.filter(({ isError }) => isError).length
  return toggled.rejectedCount > plain.rejectedCount || errorsIn(toggled) > errorsIn(plain)
}

const asNotCompared = ({ target, path, line }: ChangedLine): NotCompared => ({
  target,
  reason: `${path}:${line}, whose effect depends on values that are not known`,
  passesDanger: true,
})

/**
 * Compares two versions of a policy that is not applied to a cluster, such as an audit policy. Either can be missing.
 */
export function* diffStandalone(
  { analyzer, target, ...pair }: StandalonePair,
  settings: DiffSettings,
  except: Compared['except'] = [],
): Task<Partial<Diff>> {
  const objects = mapVersions(version => (pair[version] ? [pair[version]] : []))
  const versions = mapVersions(version => ({
    objects: objects[version],
    context: {
      version: resolveVersionRange(settings.kubernetesVersion, pair[version]).to,
      gates: {},
      cluster: EMPTY_CLUSTER,
    },
  }))
  // These policies have no name, so a constant identity pairs the two versions.
  const changes = createObjectChanges(objects, () => '')
  const { audit = [], notCompared = [] } = analyzer.questions.diff
    ? yield* analyzer.questions.diff({ ...versions, changes, except })
    : {}
  const { toEntry, locationOf } = createLocator(() => target, settings)
  return {
    audit: audit.map(toEntry),
    notCompared: notCompared.map(({ reason, cause }) => ({ target, reason, location: locationOf(cause) })),
  }
}
