/** Names the targets in which the clusters of a question differ. */

import type { Participant } from '../../analyzers/reads.ts'
import { isNamedParticipant } from '../../analyzers/reads.ts'
import { titleOfTarget } from '../../api/answer-notes.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import { isChart } from '../charts/chart-target.ts'
import { readObjectName } from '../kustomize/resource.ts'
import type { Snapshot } from '../snapshot.ts'
import type { Target } from '../target.ts'
import type { ChosenCluster } from '../target-selection/chosen-cluster.ts'
import { targetsContaining } from '../target-selection/participants.ts'
import type { ClusterQuery, ComparedAnswer, Condition } from './compare.ts'

const objectsByDocument = memoizeByObject(({ sources }: ChosenCluster) => groupBy(sources.keys(), ({ outer }) => outer))

/** The objects in a cluster that these ones are made from. Overlays can build several from the same text. */
export const findOriginObjects = (objects: readonly KubernetesObject[], cluster: ChosenCluster): KubernetesObject[] =>
  objects.flatMap(object =>
    (objectsByDocument(cluster).get(object.outer) ?? []).filter(built => {
      const [writtenName, builtName] = [readObjectName(object), readObjectName(built)]
      return (
        isSameObject(built, object) &&
        writtenName.name === builtName.name &&
        ['', writtenName.namespace].includes(builtName.namespace)
      )
    }),
  )

/** The paths of the targets or optional parts that have these objects. */
export const findSourcePaths = (objects: readonly KubernetesObject[], cluster: ChosenCluster): string[] =>
  findOriginObjects(objects, cluster).flatMap(origin => cluster.sources.get(origin) ?? [])

/** Names what is applied in one cluster and not in the other, if possible the source of an object that decides. */
export function describeDifference(
  snapshot: Snapshot,
  cluster: ChosenCluster,
  otherCluster: ChosenCluster,
  deciding: readonly KubernetesObject[],
): Condition {
  const otherReleases = otherCluster.targets.filter(isChart)
  const release = cluster.targets
    .filter(isChart)
    .find(chart => otherReleases.some(({ path, release: name }) => path === chart.path && name !== chart.release))
  if (release) {
    const title = `the release of chart ${release.chart.name}`
    return { reason: title, holdsIf: `${title} is ${release.release}` }
  }
  const onlyIn = (a: ChosenCluster, b: ChosenCluster) => [...a.sources].filter(([object]) => !b.sources.has(object))
  const [more, fewer] = [onlyIn(cluster, otherCluster), onlyIn(otherCluster, cluster)]
  const decisive = findOriginObjects(deciding, cluster).find(object => !otherCluster.sources.has(object))
  const title = titleOfTarget(
    snapshot.nameOf((decisive && cluster.sources.get(decisive)) ?? [...more, ...fewer][0]?.[1] ?? ''),
  )
  return { reason: `whether ${title} is applied`, holdsIf: `${title} is ${more.length > 0 ? '' : 'not '}applied` }
}

export interface NamedValue<T> {
  value: T
  isDefinite: boolean
  /** Empty for the targets that lack what decides in the others. */
  names: string[]
}

/** The different values, each with the targets that lead to it. */
export function groupValuesByTarget<T>(
  snapshot: Snapshot,
  asked: readonly ChosenCluster[],
  { byCluster, alternatives }: ComparedAnswer<T>,
  { participants, isSame, decidingObjects }: ClusterQuery<T> & { participants: readonly Participant[] },
): NamedValue<T>[] {
  if (alternatives.length === 0) return []
  const values: NamedValue<T>[] = []
  const occurrences = groupBy(
    asked.flatMap(({ targets }) => targets),
    target => target,
  )
  for (const [i, { value, conditions }] of byCluster.entries()) {
    const cluster = asked[i] as ChosenCluster
    const distinctive = cluster.targets.filter(target => occurrences.get(target)?.length !== asked.length)
    const telling = findTellingTargets(distinctive, findSourcePaths(decidingObjects(value), cluster), participants)
    const isDefinite = conditions.length === 0
    const same = values.find(known => known.isDefinite === isDefinite && isSame(known.value, value))
    const names = [...new Set([...(same?.names ?? []), ...telling.map(({ path }) => snapshot.nameOf(path))])]
    if (same) same.names = names
    else values.push({ value, isDefinite, names })
  }
  // With independent choices, one target can be a part of different results. Names would then mislead.
  const allNames = values.flatMap(({ names }) => names)
  const isClear =
    new Set(allNames).size === allNames.length && values.filter(({ names }) => names.length === 0).length < 2
  return isClear ? values.sort(byFirstName) : []
}

/** Of the targets that not every cluster has, those that contain what decides or what is asked about. */
function findTellingTargets(
  distinctive: readonly Target[],
  decidingPaths: readonly string[],
  participants: readonly Participant[],
): readonly Target[] {
  if (distinctive.length === 1) return distinctive
  const withParticipant = participants
    .filter(isNamedParticipant)
    .flatMap(participant => targetsContaining(participant, distinctive))
  return distinctive.filter(target => decidingPaths.includes(target.path) || withParticipant.includes(target))
}

/** Those without a name come last. */
const byFirstName = ({ names: [a] }: NamedValue<unknown>, { names: [b] }: NamedValue<unknown>): number =>
  b === undefined || (a !== undefined && a < b) ? -1 : 1
