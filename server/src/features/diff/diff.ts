/**
 * Finds what a change opens and closes. plan.ts decides which clusters to compare, and compare.ts compares each. `whichrule diff`
 * and the verification of an edit by `allow` both run `comparePlan`.
 */

import type { Diff, NotCompared } from '../../api/diff.ts'
import type { Request } from '../../api/request.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { mapVersions, type Versions } from '../../objects/changes.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { snapshotForTarget } from '../../workspace/snapshot.ts'
import { describeUnread, findUnaccountedFiles } from './account.ts'
import { describeUndeployedChanges } from './changed-gaps.ts'
import { findChangedRemotes } from './changed-sources.ts'
import type { ClusterPair } from './cluster-pairs.ts'
import { addDisabledChanges, diffCluster, diffStandalone, diffWithRelatedTargets } from './compare.ts'
import { keepNewEntries, mergeDiffs, withoutRepeatedOptIns } from './merge.ts'
import { withoutOtherNamespaces } from './namespace-scope.ts'
import { type DiffPlan, hasChanges, planDiff, withAskedPairs } from './plan.ts'
import { describeOutdatedCopies } from './role-copies.ts'
import type { DiffSettings } from './settings.ts'
import { pairStandalonePolicies } from './standalone-pairs.ts'
import { findUnusedKustomizationFields } from './unused-fields.ts'
import { pairUnchangedValuesFiles } from './values-files.ts'

/**
 * Computes the access that a change opens and closes. It is fastest if one snapshot is derived from the other, because
 * they then share cached results for unchanged files.
 */
export function* diffSnapshots(given: Versions<Snapshot>, settings: DiffSettings): Task<Diff> {
  const snapshots = mapVersions(version => snapshotForTarget(given[version], settings))
  const notCompared = (settings.unreadChanges ?? []).map(describeUnread)
  if (!hasChanges(snapshots)) return mergeDiffs([{ notCompared }])
  const concerned = settings.target === undefined ? yield* withoutOtherNamespaces(snapshots, settings) : snapshots
  return mergeDiffs([yield* diffEverything(concerned, settings), { notCompared }])
}

/** Compares each cluster of these files that has a changed target, and accounts for every other changed file. */
export function* diffEverything(snapshots: Versions<Snapshot>, settings: DiffSettings): Task<Diff> {
  const { nameOf } = snapshots.after
  const hasSelectedTarget = settings.target !== undefined
  const plan = yield* planDiff(snapshots, settings)
  const clusterDiff = yield* (yield* comparePlan(snapshots, plan, settings)).complete()
  const fileOmissions = [
    ...findChangedRemotes(snapshots, clusterDiff.notCompared),
    ...findUnusedKustomizationFields(snapshots),
  ]
  const isSelected = ({ target }: NotCompared) =>
    !hasSelectedTarget ||
    plan.covered.after.some(({ files }) => [...files].some(path => nameOf(resolvePath(path, '..')) === target))
  const standalonePairs = pairStandalonePolicies(snapshots, plan.pairs, settings)
  return mergeDiffs([
    clusterDiff,
    ...(yield* mapTask(standalonePairs, pair => diffStandalone(pair, settings))),
    { notCompared: [...fileOmissions.filter(isSelected), ...findUnaccountedFiles(snapshots, plan.covered, settings)] },
    { notes: describeOutdatedCopies(clusterDiff.permissions, plan.covered.after, snapshots.after) },
    { notes: hasSelectedTarget ? [] : yield* describeUndeployedChanges(snapshots) },
  ])
}

/** The diff of an `allow` edit, excluding the requests that the edit is meant to allow. */
export interface EditDiff {
  /** The changes with the chart values as configured. */
  enabled: Diff
  /** The part of `enabled` in the clusters of the requests. */
  inQueriedClusters: Diff
  /** Also the changes in disabled templates and with other values files. It can take seconds, so it is computed on demand. */
  complete(): Task<Diff>
}

/**
 * Computes the side effects of an edit: its diff without the requests that it is meant to allow. `queriedPairs` has the
 * clusters in which those requests were evaluated, before and after the edit.
 */
export function* diffEdit(
  snapshots: Versions<Snapshot>,
  queriedPairs: readonly ClusterPair[],
  intendedRequests: readonly Request[],
  settings: DiffSettings,
): Task<EditDiff> {
  const plan = withAskedPairs(yield* planDiff(snapshots, settings), queriedPairs)
  const ignoreIntendedRequests = (pairs: readonly ClusterPair[]) =>
    pairs.map(pair => ({ ...pair, except: intendedRequests }))
  const { enabled: diffsByPair, complete } = yield* comparePlan(
    snapshots,
    { ...plan, changed: ignoreIntendedRequests(plan.changed), pairs: ignoreIntendedRequests(plan.pairs) },
    settings,
  )
  const isQueriedByIndex = plan.pairs.map(pair => queriedPairs.includes(pair))
  return {
    enabled: mergeDiffs(diffsByPair),
    inQueriedClusters: mergeDiffs(diffsByPair.filter((_, i) => isQueriedByIndex[i])),
    complete,
  }
}

/**
 * Compares each cluster before and after. `enabled` has one diff per cluster, with the chart values as configured.
 * `complete` also tries disabled templates and the charts' other values files.
 */
function* comparePlan(
  snapshots: Versions<Snapshot>,
  { pairs, changed: changedPairs }: DiffPlan,
  settings: DiffSettings,
) {
  const comparisons = yield* mapTask(pairs, function* (pair) {
    return { pair, diff: yield* diffWithRelatedTargets(snapshots, pair, settings) }
  })
  function* complete(): Task<Diff> {
    const mainDiff = mergeDiffs(
      yield* mapTask(comparisons, ({ pair, diff }) => addDisabledChanges(snapshots, pair, diff, settings)),
    )
    const valuesFilesDiff =
      settings.target === undefined ? yield* diffWithValuesFiles(snapshots, changedPairs, mainDiff, settings) : {}
    return withoutRepeatedOptIns(mergeDiffs([mainDiff, valuesFilesDiff]))
  }
  return { enabled: comparisons.map(({ diff }) => diff), complete }
}

/**
 * Diffs the changed charts with each of their unchanged values files, and returns the entries that `mainDiff` lacks.
 */
function* diffWithValuesFiles(
  snapshots: Versions<Snapshot>,
  changedPairs: readonly ClusterPair[],
  mainDiff: Diff,
  settings: DiffSettings,
): Task<Partial<Diff>> {
  const extraDiffs: Partial<Diff>[] = []
  for (const pair of yield* pairUnchangedValuesFiles(snapshots, changedPairs, settings)) {
    const diff = mergeDiffs([yield* diffCluster(snapshots, pair, settings)])
    extraDiffs.push(keepNewEntries(diff, mergeDiffs([mainDiff, ...extraDiffs]), []))
  }
  return mergeDiffs(extraDiffs)
}
