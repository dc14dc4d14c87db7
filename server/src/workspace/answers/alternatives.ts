/** Describes how the alternative clusters of a query differ, by naming the targets that only some of them contain. */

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

/**
 * Maps evaluated objects, which can be copies with a namespace filled in, back to the cluster's original objects. Names
 * are compared because overlays can build several objects from one document.
 */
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

/** Returns the paths of the targets or optional parts that contain these objects. */
export const findSourcePaths = (objects: readonly KubernetesObject[], cluster: ChosenCluster): string[] =>
  findOriginObjects(objects, cluster).flatMap(origin => cluster.sources.get(origin) ?? [])

/**
 * Returns the condition that distinguishes `cluster` from `otherCluster`, such as "overlays/prod is applied". It names
 * a differing release name first, then the source of a deciding object, then any source that only one cluster has.
 */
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
  /** The targets that produce this value. Empty if the value results from the absence of the other values' targets. */
  names: string[]
}

/**
 * Lists the distinct results of the clusters, each with the names of the targets that produce it. Returns an empty list
 * if the clusters agree, or if the names would be ambiguous.
 */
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
    const identifying = findIdentifyingTargets(
      distinctive,
      findSourcePaths(decidingObjects(value), cluster),
      participants,
    )
    const isDefinite = conditions.length === 0
    const same = values.find(known => known.isDefinite === isDefinite && isSame(known.value, value))
    const names = [...new Set([...(same?.names ?? []), ...identifying.map(({ path }) => snapshot.nameOf(path))])]
    if (same) same.names = names
    else values.push({ value, isDefinite, names })
  }
  // If alternatives combine independently, one target can contribute to several results, so its name would mislead.
  const allNames = values.flatMap(({ names }) => names)
  const isClear =
    new Set(allNames).size === allNames.length && values.filter(({ names }) => names.length === 0).length < 2
  return isClear ? values.sort(byFirstName) : []
}

/**
 * Picks the targets that identify a cluster to the user: targets that contain a deciding object or a participant.
 * `distinctive` lists the cluster's targets that are not shared by all clusters.
 */
function findIdentifyingTargets(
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

/** Sorts values by their first target name. Values without a name come last. */
const byFirstName = ({ names: [a] }: NamedValue<unknown>, { names: [b] }: NamedValue<unknown>): number =>
  b === undefined || (a !== undefined && a < b) ? -1 : 1
