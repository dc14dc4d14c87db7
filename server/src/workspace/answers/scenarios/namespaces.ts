/** Tries the charts of a connection in other namespaces, if neither the request nor the files say where they are. */

import type { Participant } from '../../../analyzers/contract/reads.ts'
import { canSelectLabels, listNamespacesOfPeer, requiresLabel } from '../../../analyzers/network-policy/reads.ts'
import { titleOfTarget } from '../../../api/target-names.ts'
import { concatTask, type Task } from '../../../base/task.ts'
import { type ChartTarget, isChart, toReleaseOptions } from '../../charts/chart-target.ts'
import { hasNameAsWords } from '../../files/paths.ts'
import { listDeclaredParticipants } from '../../snapshot/declared-participants.ts'
import { selectTargets } from '../../target-selection/clusters.ts'
import { findDeployedNamespace, listPolicyKinds } from '../../target-selection/contents.ts'
import { addTarget, type JoinedTargets } from '../../target-selection/joined-targets.ts'
import { findMatches, findMatchesInAnyNamespace } from '../../target-selection/participants.ts'
import {
  describeEnd,
  listNetworkPolicies,
  listPeerNamespaces,
  listWrittenNamespaces,
} from '../../target-selection/policies.ts'
import { hasInWrittenNamespace, type Query } from '../../target-selection/query.ts'
import { inOtherNamespace } from '../../target-selection/releases.ts'
import { mentionsNetworkPolicy } from '../../target-selection/rendered-charts.ts'
import { isEnabled, type Target } from '../../targets/target.ts'
import { isAccessQuery, type QueryContext, toSelectionQuery } from '../context.ts'
import { listEndsIn } from '../ends.ts'
import type { Row } from '../rows.ts'
import { toScenario } from './build.ts'
import { extendRowName, type NamedScenario, type Trial } from './trials.ts'

/** An end without a namespace, and the chart that has it. */
interface MovableEnd {
  end: Participant
  release: ChartTarget
}

export function* guessOtherNamespaces<T>(context: QueryContext<T>, row: Row<T>): Task<Trial[]> {
  const { query, options, selection } = context
  if (options.namespace !== undefined) return guessChosenNamespace(context, row, options.namespace)
  const releases = [...row.cluster.targets.filter(isChart), ...selection.releases]
  const ends = query.participants.flatMap(end => {
    const release = releases.find(each => findMatches(end, each).length > 0 && !hasInWrittenNamespace(each, end))
    return release && end.namespace === undefined && end.type === 'pods' ? { end, release } : []
  })
  const placed = ends.filter(({ release }) => row.cluster.targets.includes(release))
  const placements = [
    ...listPlacementsBesideOtherEnd(ends, query.participants),
    ...(placed.length > 0 ? yield* listPlacementsByPolicies(context, row, placed) : []),
  ]
  return placements.map(namespaces => () => {
    const participants = query.participants.map(end => ({ ...end, namespace: end.namespace ?? namespaces.get(end) }))
    return readWith(context, row, { participants })
  })
}

type Placement = ReadonlyMap<Participant, string>

/** A chart that has both ends is in the namespace that the request gives to one of them. */
const listPlacementsBesideOtherEnd = (ends: readonly MovableEnd[], participants: readonly Participant[]): Placement[] =>
  ends.flatMap(({ end, release }) =>
    participants.flatMap(otherEnd =>
      otherEnd.namespace &&
      otherEnd.namespace !== release.namespace &&
      findMatchesInAnyNamespace(otherEnd, release).length > 0
        ? new Map([[end, otherEnd.namespace]])
        : [],
    ),
  )

/** After a denial, tries the namespaces that policies have or admit. After a tick, those whose policies lack any pod. */
function* listPlacementsByPolicies<T>(
  context: QueryContext<T>,
  row: Row<T>,
  ends: readonly MovableEnd[],
): Task<Placement[]> {
  const { snapshot, query } = context
  const { targets } = row.cluster
  const isAllowed = isAccessQuery(query) && query.isAllowed(row.value)
  const sources = [...targets, ...(yield* snapshot.targets()).built.filter(isEnabled)]
  const written = isAllowed ? yield* listEmptyNamespaces(context) : listWrittenNamespaces(sources)
  const admitted = isAllowed ? [] : listPeerNamespaces(targets)
  const candidates = [...new Set([...written, ...admitted])]
  const isNamedAfter = ({ end, release }: MovableEnd, namespace: string) =>
    [end.name, release.chart.name].some(name => name !== undefined && hasNameAsWords(namespace, name))
  const listPlaces = (end: MovableEnd) => {
    const namesakes = candidates.filter(namespace => isNamedAfter(end, namespace))
    if (namesakes.length > 0) return namesakes
    const expected = isAllowed ? [] : listExpectedNamespaces(end, sources)
    // Kubernetes reserves the prefix kube- for its own namespaces.
    return candidates.filter(namespace => !namespace.startsWith('kube-') || expected.includes(namespace))
  }
  // A rule admits another namespace for one end, and not for both.
  const listSharedPlaces = (end: MovableEnd) =>
    listPlaces(end).filter(
      namespace => ends.length === 1 || written.includes(namespace) || isNamedAfter(end, namespace),
    )
  const together = [...new Set(ends.flatMap(listSharedPlaces))].map(name => new Map(ends.map(({ end }) => [end, name])))
  const [a, b] = ends
  // One release is in one namespace.
  if (isAllowed || !a || !b || a.release === b.release) return together
  const listApart = (end: MovableEnd) => [
    end.release.namespace,
    ...listPlaces(end).filter(namespace => isNamedAfter(end, namespace) || admitted.includes(namespace)),
  ]
  const apart = listApart(a).flatMap(ofA =>
    listApart(b)
      .filter(ofB => ofB !== ofA)
      .map(
        ofB =>
          new Map([
            [a.end, ofA],
            [b.end, ofB],
          ]),
      ),
  )
  return [...together, ...apart]
}

/** Lists the namespaces in which a policy asks for the labels of an end, as those of its own pods or of a peer. */
function listExpectedNamespaces({ end, release }: MovableEnd, targets: readonly Target[]): string[] {
  const { labels: labelSets } = describeEnd(end, [release])
  return targets.flatMap(target =>
    listNetworkPolicies(target).flatMap(policy =>
      labelSets.flatMap(labels => [
        ...listNamespacesOfPeer(policy, labels),
        ...(requiresLabel(policy) && canSelectLabels(policy, labels) ? [findDeployedNamespace(policy, target)] : []),
      ]),
    ),
  )
}

/** Lists the namespaces for which a chart has a policy, and no file a workload. That policy must be for other pods. */
function* listEmptyNamespaces<T>({ snapshot, query, options }: QueryContext<T>): Task<string[]> {
  const { built, charts } = yield* snapshot.targets()
  const releases = yield* concatTask(
    charts.filter(({ chart }) => mentionsNetworkPolicy(chart)),
    function* (chart) {
      const releaseOptions = inOtherNamespace(chart, query.participants, toReleaseOptions(options))
      const policies = yield* chart.deploy({ ...releaseOptions, onlyKinds: listPolicyKinds('network-policy') })
      return listWrittenNamespaces([policies]).length > 0 ? [yield* chart.deploy(releaseOptions)] : []
    },
  )
  if (releases.length === 0) return []
  const pods = [...built, ...releases].flatMap(listDeclaredParticipants).filter(({ labels }) => labels)
  return listWrittenNamespaces(releases).filter(name => !pods.some(({ namespace }) => namespace === name))
}

/** With "-n shop", the end data/db puts its chart into data. If another target has that end too, the chart can be in shop. */
function guessChosenNamespace<T>(context: QueryContext<T>, row: Row<T>, namespace: string): Trial[] {
  const isMoved = (release: ChartTarget) => release.namespace !== namespace && !release.hasOwnNamespace
  return row.cluster.targets.filter(isChart).some(isMoved) ? [() => readWith(context, row, { movesNoChart: true })] : []
}

/** Selects the targets again for a changed query. A cluster that loses an end is about another question. */
function* readWith<T>(context: QueryContext<T>, row: Row<T>, changes: Partial<Query>): Task<NamedScenario[]> {
  const { snapshot, query, options } = context
  const moved = yield* selectTargets(snapshot, { ...toSelectionQuery(query), ...changes }, options)
  const listEnds = ({ targets }: JoinedTargets) => targets.flatMap(target => listEndsIn(target, query.participants))
  const nameOf = (target: Target) =>
    titleOfTarget(snapshot.nameOf(target.path)) + (isChart(target) ? ` (namespace ${target.namespace})` : '')
  const nameCluster = ({ targets }: JoinedTargets) => targets.map(nameOf).reduce(extendRowName)
  const original = { cluster: row.cluster, name: nameCluster(row.cluster) }
  return (moved.isEmpty ? [] : moved.clusters)
    .flatMap(cluster => [cluster, ...moved.addable.map(target => addTarget(snapshot, cluster, target))])
    .filter(cluster => listEnds(row.cluster).every(end => listEnds(cluster).includes(end)))
    .map(cluster => ({ type: 'namespace', title: nameCluster(cluster), scenario: toScenario(cluster), original }))
}
