/**
 * Combines a changed cluster with related targets, as queries do. For example, if a chart's ClusterRole gains a
 * permission and a plain file binds the role, neither target shows the gain alone.
 */

import type { ExplainOptions } from '../../api/explanation.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import { createObjectChanges, mapVersions, otherVersion, VERSIONS, type Versions } from '../../objects/changes.ts'
import { type ChartTarget, isChart, toReleaseOptions } from '../../workspace/charts/chart-target.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { isEnabled, isEntryPoint, type Target } from '../../workspace/target.ts'
import {
  createChangeTest,
  type DeployedObject,
  listKindsForChanges,
  serializePods,
} from '../../workspace/target-selection/changes.ts'
import { createDefinitionLister, findCompatibleSets } from '../../workspace/target-selection/conflicts.ts'
import { ANYWHERE, appliedObjects, findDeployedNamespace } from '../../workspace/target-selection/contents.ts'
import { listDeclaredParticipants } from '../../workspace/target-selection/participants.ts'
import { isOnlyBoundIn, without } from '../../workspace/target-selection/rank.ts'
import { findRelated } from '../../workspace/target-selection/related.ts'
import type { ClusterPair } from './cluster-pairs.ts'

/**
 * Extends a pair with the other targets that are relevant to its changes. Targets that conflict with each other go into
 * separate pairs.
 */
export function* findJoinedPairs(
  snapshots: Versions<Snapshot>,
  pair: ClusterPair,
  options: ExplainOptions,
): Task<ClusterPair[]> {
  const changed = listChangedObjects(pair)
  if (listKindsForChanges(changed).length === 0) return []
  const { built, releases, test } = yield* findRelatedToChanges(snapshots.after, pair, changed, options)
  if (!test) return []
  const { isRead } = test
  const joinedPairs: ClusterPair[] = []
  let left = [...built, ...releases]
  while (left.length > 0) {
    const search = { definitionsOf: createDefinitionLister(isRead), mostSets: 1 }
    const [set = []] = (yield* findCompatibleSets([...pair.after, ...left], search)).sets
    const added = without(set, pair.after)
    if (added.length === 0) break
    const namespace =
      pair.namespace ??
      options.namespace ??
      findWrittenNamespace(listObjects(added).filter(({ object, target }) => isRead(object, target)))
    const placed = {
      before: yield* placeCharts(pair.before, namespace),
      after: yield* placeCharts(pair.after, namespace),
    }
    const addedBefore = yield* findCounterparts(snapshots.before, added, options)
    joinedPairs.push({ ...pair, before: [...placed.before, ...addedBefore], after: [...placed.after, ...added] })
    left = without(left, added)
  }
  return joinedPairs
}

const listObjects = (targets: readonly Target[]): DeployedObject[] =>
  targets.flatMap(target => appliedObjects(target).map(object => ({ object, target })))

/**
 * Returns both versions of each changed object. A workload only counts as changed if the difference is visible to
 * policies.
 */
function listChangedObjects(pair: ClusterPair): DeployedObject[] {
  const parts = pair.parts ?? []
  const objects = mapVersions(version => {
    const changedTargets = without(pair[version], pair[otherVersion(version)])
    return listObjects(changedTargets.map(target => (parts.length > 0 ? { ...target, openParts: parts } : target)))
  })
  const changes = createObjectChanges(mapVersions(version => objects[version].map(({ object }) => object)))
  return VERSIONS.flatMap(version =>
    objects[version].filter(({ object }) => {
      const counterpart = changes.counterpart(version, object)
      if (counterpart && isWorkload(object)) return serializePods(object) !== serializePods(counterpart)
      return changes.isChanged(version, object)
    }),
  )
}

/** Finds the built targets and chart releases outside the pair that have an object relevant to the changes. */
function* findRelatedToChanges(
  snapshot: Snapshot,
  pair: ClusterPair,
  changed: readonly DeployedObject[],
  options: ExplainOptions,
) {
  const { built, charts } = yield* snapshot.targets()
  const entryPoints = pair.after.filter(isEntryPoint)
  const canJoin = (target: Target) =>
    entryPoints.length === 0 ||
    listDeclaredParticipants(target).some(({ type, namespace, name }) =>
      isOnlyBoundIn([target], entryPoints, { type, namespace, name }),
    )
  return yield* findRelated({
    charts: charts.filter(({ chart }) => !pair.after.some(release => isChart(release) && release.chart === chart)),
    built: without(built, pair.after).filter(target => isEnabled(target) && !isEntryPoint(target)),
    kinds: listKindsForChanges(changed),
    participants: [{ type: 'pods', namespace: findWrittenNamespace(changed) }],
    releaseOptions: toReleaseOptions(options),
    createTest(candidates) {
      const isRead = createChangeTest(changed, [...pair.after, ...candidates])
      const isRelated = (target: Target) =>
        appliedObjects(target).some(object => isRead(object, target)) && canJoin(target)
      return { isRead, isRelated }
    },
  })
}

const findWrittenNamespace = (objects: readonly DeployedObject[]): string | undefined =>
  objects.map(({ object, target }) => findDeployedNamespace(object, target)).find(name => name !== ANYWHERE)

/** Renders charts that have no namespace of their own in the namespace of the objects that they are joined with. */
const placeCharts = (targets: readonly Target[], namespace: string | undefined): Task<Target[]> =>
  mapTask(targets, function* (target) {
    const canMove = namespace !== undefined && isChart(target) && !target.hasOwnNamespace
    return canMove ? yield* target.inNamespace(namespace) : target
  })

/** Returns the matching targets in another snapshot, skipping targets that do not exist there. */
function* findCounterparts(snapshot: Snapshot, targets: readonly Target[], options: ExplainOptions): Task<Target[]> {
  const { built, charts } = yield* snapshot.targets()
  const deployLike = function* ({ path, namespace }: ChartTarget) {
    const chart = charts.find(candidate => candidate.path === path)
    return chart ? [yield* chart.deploy({ ...toReleaseOptions(options), namespace })] : []
  }
  const counterparts = yield* mapTask(targets, function* (target): Task<Target[]> {
    return isChart(target) ? yield* deployLike(target) : built.filter(({ path }) => path === target.path)
  })
  return counterparts.flat()
}
