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
import { addDisabledChanges, diffCluster, diffStandalone, diffWithJoined } from './compare.ts'
import { joinDiffs, keepNewEntries, withoutRepeatedOptIns } from './merge.ts'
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
  if (!hasChanges(snapshots)) return joinDiffs([{ notCompared }])
  const concerned = settings.target === undefined ? yield* withoutOtherNamespaces(snapshots, settings) : snapshots
  return joinDiffs([yield* diffEverything(concerned, settings), { notCompared }])
}

/** Compares each cluster of these files that has a changed target, and accounts for every other changed file. */
export function* diffEverything(snapshots: Versions<Snapshot>, settings: DiffSettings): Task<Diff> {
  const { nameOf } = snapshots.after
  const isSelection = settings.target !== undefined
  const plan = yield* planDiff(snapshots, settings)
  const ofClusters = yield* (yield* comparePlan(snapshots, plan, settings)).complete()
  const ofFiles = [
    ...findChangedRemotes(snapshots, ofClusters.notCompared),
    ...findUnusedKustomizationFields(snapshots),
  ]
  const isSelected = ({ target }: NotCompared) =>
    !isSelection ||
    plan.covered.after.some(({ files }) => [...files].some(path => nameOf(resolvePath(path, '..')) === target))
  const standalone = pairStandalonePolicies(snapshots, plan.pairs, settings)
  return joinDiffs([
    ofClusters,
    ...(yield* mapTask(standalone, pair => diffStandalone(pair, settings))),
    { notCompared: [...ofFiles.filter(isSelected), ...findUnaccountedFiles(snapshots, plan.covered, settings)] },
    { notes: describeOutdatedCopies(ofClusters.permissions, plan.covered.after, snapshots.after) },
    { notes: isSelection ? [] : yield* describeUndeployedChanges(snapshots) },
  ])
}

/** The diff of an `allow` edit, excluding the requests that the edit is meant to allow. */
export interface EditDiff {
  /** The changes with the chart values as configured. */
  enabled: Diff
  /** The part of `enabled` in the clusters of the requests. */
  inAsked: Diff
  /** Also the changes in disabled templates and with other values files. It can take seconds, so it is computed on demand. */
  complete(): Task<Diff>
}

/**
 * Compares the files before and after an edit. `except` has the requests that the edit is meant to allow, and `asked`
 * has the clusters that target selection chose for them.
 */
export function* diffEdit(
  snapshots: Versions<Snapshot>,
  asked: readonly ClusterPair[],
  except: readonly Request[],
  settings: DiffSettings,
): Task<EditDiff> {
  const plan = withAskedPairs(yield* planDiff(snapshots, settings), asked)
  const withExcept = (pairs: readonly ClusterPair[]) => pairs.map(pair => ({ ...pair, except }))
  const { enabled, complete } = yield* comparePlan(
    snapshots,
    { ...plan, changed: withExcept(plan.changed), pairs: withExcept(plan.pairs) },
    settings,
  )
  const isAsked = plan.pairs.map(pair => asked.includes(pair))
  return { enabled: joinDiffs(enabled), inAsked: joinDiffs(enabled.filter((_, i) => isAsked[i])), complete }
}

/** Compares the pairs of a plan. `enabled` has one diff for each pair, and `complete` adds the changes that the defaults hide. */
function* comparePlan(snapshots: Versions<Snapshot>, { pairs, changed }: DiffPlan, settings: DiffSettings) {
  const compared = yield* mapTask(pairs, function* (pair) {
    return { pair, diff: yield* diffWithJoined(snapshots, pair, settings) }
  })
  function* complete(): Task<Diff> {
    const known = joinDiffs(
      yield* mapTask(compared, ({ pair, diff }) => addDisabledChanges(snapshots, pair, diff, settings)),
    )
    const ofValuesFiles =
      settings.target === undefined ? yield* diffWithValuesFiles(snapshots, changed, known, settings) : {}
    return withoutRepeatedOptIns(joinDiffs([known, ofValuesFiles]))
  }
  return { enabled: compared.map(({ diff }) => diff), complete }
}

/**
 * Diffs the changed charts with each of their unchanged values files, and returns the entries that are not already in
 * `known`.
 */
function* diffWithValuesFiles(
  snapshots: Versions<Snapshot>,
  changed: readonly ClusterPair[],
  known: Diff,
  settings: DiffSettings,
): Task<Partial<Diff>> {
  const added: Partial<Diff>[] = []
  for (const pair of yield* pairUnchangedValuesFiles(snapshots, changed, settings)) {
    const diff = joinDiffs([yield* diffCluster(snapshots, pair, settings)])
    added.push(keepNewEntries(diff, joinDiffs([known, ...added]), []))
  }
  return joinDiffs(added)
}
