/**
 * A question joins the deployments that its answer reads, and so does a diff. A chart's ClusterRole gains a permission,
 * and a plain file binds it: neither shows the gain alone.
 */

import type { ExplainOptions } from '../../api/explanation.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import { createObjectChanges, mapVersions, otherVersion, VERSIONS, type Versions } from '../../objects/changes.ts'
import { type ChartDeployment, isChart, toReleaseChoice } from '../../workspace/charts/chart-deployment.ts'
import {
  createChangeTest,
  type DeployedObject,
  listKindsForChanges,
  serializePods,
} from '../../workspace/choice/changes.ts'
import { createDefinitionLister, findCompatibleSets } from '../../workspace/choice/conflicts.ts'
import { ANYWHERE, appliedObjects, findDeployedNamespace } from '../../workspace/choice/contents.ts'
import { isOnlyBoundIn, without } from '../../workspace/choice/rank.ts'
import { findRelated } from '../../workspace/choice/related.ts'
import { listDeclaredSubjects } from '../../workspace/choice/subjects.ts'
import { type Deployment, isEntryPoint, isSwitchedOn } from '../../workspace/deployment.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { ClusterPair } from './cluster-pairs.ts'

/** The cluster of a pair again, with the other deployments that are relevant to its changes. Those that conflict get a pair each. */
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
      findWrittenNamespace(listObjects(added).filter(({ object, deployment }) => isRead(object, deployment)))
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

const listObjects = (deployments: readonly Deployment[]): DeployedObject[] =>
  deployments.flatMap(deployment => appliedObjects(deployment).map(object => ({ object, deployment })))

/** Both versions of each object that differs. A workload only counts if policies can see the difference. */
function listChangedObjects(pair: ClusterPair): DeployedObject[] {
  const parts = pair.parts ?? []
  const objects = mapVersions(version => {
    const changedDeployments = without(pair[version], pair[otherVersion(version)])
    return listObjects(
      changedDeployments.map(deployment => (parts.length > 0 ? { ...deployment, openParts: parts } : deployment)),
    )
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

/** The built deployments and the releases of charts that are not in the pair, and that have a relevant object. */
function* findRelatedToChanges(
  snapshot: Snapshot,
  pair: ClusterPair,
  changed: readonly DeployedObject[],
  options: ExplainOptions,
) {
  const { built, charts } = yield* snapshot.deployments()
  const entryPoints = pair.after.filter(isEntryPoint)
  const canJoin = (deployment: Deployment) =>
    entryPoints.length === 0 ||
    listDeclaredSubjects(deployment).some(({ type, namespace, name }) =>
      isOnlyBoundIn([deployment], entryPoints, { type, namespace, name }),
    )
  return yield* findRelated({
    charts: charts.filter(({ chart }) => !pair.after.some(release => isChart(release) && release.chart === chart)),
    built: without(built, pair.after).filter(deployment => isSwitchedOn(deployment) && !isEntryPoint(deployment)),
    kinds: listKindsForChanges(changed),
    subjects: [{ type: 'pods', namespace: findWrittenNamespace(changed) }],
    choice: toReleaseChoice(options),
    createTest(candidates) {
      const isRead = createChangeTest(changed, [...pair.after, ...candidates])
      const isRelated = (deployment: Deployment) =>
        appliedObjects(deployment).some(object => isRead(object, deployment)) && canJoin(deployment)
      return { isRead, isRelated }
    },
  })
}

const findWrittenNamespace = (objects: readonly DeployedObject[]): string | undefined =>
  objects.map(({ object, deployment }) => findDeployedNamespace(object, deployment)).find(name => name !== ANYWHERE)

/** Installs the charts next to the objects that they join. */
const placeCharts = (deployments: readonly Deployment[], namespace: string | undefined): Task<Deployment[]> =>
  mapTask(deployments, function* (deployment) {
    const canMove = namespace !== undefined && isChart(deployment) && !deployment.hasOwnNamespace
    return canMove ? yield* deployment.inNamespace(namespace) : deployment
  })

/** The same deployments in another version of the files, as far as it has them. */
function* findCounterparts(
  snapshot: Snapshot,
  deployments: readonly Deployment[],
  options: ExplainOptions,
): Task<Deployment[]> {
  const { built, charts } = yield* snapshot.deployments()
  const deployLike = function* ({ path, namespace }: ChartDeployment) {
    const chart = charts.find(candidate => candidate.path === path)
    return chart ? [yield* chart.deploy({ ...toReleaseChoice(options), namespace })] : []
  }
  const counterparts = yield* mapTask(deployments, function* (deployment): Task<Deployment[]> {
    return isChart(deployment) ? yield* deployLike(deployment) : built.filter(({ path }) => path === deployment.path)
  })
  return counterparts.flat()
}
