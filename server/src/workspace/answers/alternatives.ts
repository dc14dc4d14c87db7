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
    (objectsByDocument(cluster).get(object.outer) ?? []).filter(clusterObject => {
      const [evaluatedName, originalName] = [readObjectName(object), readObjectName(clusterObject)]
      return (
        isSameObject(clusterObject, object) &&
        evaluatedName.name === originalName.name &&
        ['', evaluatedName.namespace].includes(originalName.namespace)
      )
    }),
  )

/** Returns the paths of the targets or optional parts that contain these objects. */
export const findSourcePaths = (objects: readonly KubernetesObject[], cluster: ChosenCluster): string[] =>
  findOriginObjects(objects, cluster).flatMap(origin => cluster.sources.get(origin) ?? [])

/**
 * Returns the condition that tells two alternative installations apart, such as "overlays/prod is applied". It prefers
 * a differing Helm release name, then the chart or overlay with the role or policy that decided the answer, then any
 * chart or overlay that only one of them has.
 */
export function describeDifference(
  snapshot: Snapshot,
  cluster: ChosenCluster,
  otherCluster: ChosenCluster,
  decidingObjects: readonly KubernetesObject[],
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
  const [extraSources, missingSources] = [onlyIn(cluster, otherCluster), onlyIn(otherCluster, cluster)]
  const decidingExtraObject = findOriginObjects(decidingObjects, cluster).find(
    object => !otherCluster.sources.has(object),
  )
  const title = titleOfTarget(
    snapshot.nameOf(
      (decidingExtraObject && cluster.sources.get(decidingExtraObject)) ??
        [...extraSources, ...missingSources][0]?.[1] ??
        '',
    ),
  )
  return {
    reason: `whether ${title} is applied`,
    holdsIf: `${title} is ${extraSources.length > 0 ? '' : 'not '}applied`,
  }
}

export interface NamedValue<T> {
  value: T
  isDefinite: boolean
  /** The targets that produce this value. Empty if the value results from the absence of the other values' targets. */
  names: string[]
}

/**
 * Groups the answers of alternative installations, and labels each distinct answer with the charts or overlays that
 * produce it: allowed in overlays/dev, denied in overlays/prod. Returns an empty list if all answers agree, or if the
 * labels would be ambiguous.
 */
export function groupValuesByTarget<T>(
  snapshot: Snapshot,
  evaluatedClusters: readonly ChosenCluster[],
  { byCluster, alternatives }: ComparedAnswer<T>,
  { participants, isSame, decidingObjects }: ClusterQuery<T> & { participants: readonly Participant[] },
): NamedValue<T>[] {
  if (alternatives.length === 0) return []
  const groups: NamedValue<T>[] = []
  const occurrences = groupBy(
    evaluatedClusters.flatMap(({ targets }) => targets),
    target => target,
  )
  for (const [i, { value, conditions }] of byCluster.entries()) {
    const cluster = evaluatedClusters[i] as ChosenCluster
    const unsharedTargets = cluster.targets.filter(
      target => occurrences.get(target)?.length !== evaluatedClusters.length,
    )
    const labelTargets = findIdentifyingTargets(
      unsharedTargets,
      findSourcePaths(decidingObjects(value), cluster),
      participants,
    )
    const isDefinite = conditions.length === 0
    const matchingGroup = groups.find(group => group.isDefinite === isDefinite && isSame(group.value, value))
    const names = [
      ...new Set([...(matchingGroup?.names ?? []), ...labelTargets.map(({ path }) => snapshot.nameOf(path))]),
    ]
    if (matchingGroup) matchingGroup.names = names
    else groups.push({ value, isDefinite, names })
  }
  // If alternatives combine independently, one target can contribute to several results, so its name would mislead.
  const allNames = groups.flatMap(({ names }) => names)
  const areNamesUnambiguous =
    new Set(allNames).size === allNames.length && groups.filter(({ names }) => names.length === 0).length < 2
  return areNamesUnambiguous ? groups.sort(byFirstName) : []
}

/**
 * Picks the charts or overlays whose names label an answer, as in "denied in web/prod". A candidate qualifies if it
 * contains the role or policy that decided the answer, or a service account or pod that the query names. For a query
 * about the web pod, [web/prod, logging/prod] gives [web/prod].
 */
function findIdentifyingTargets(
  candidates: readonly Target[],
  pathsWithDecidingPolicy: readonly string[],
  queriedAccountsAndPods: readonly Participant[],
): readonly Target[] {
  // The caller omits the charts and overlays that all answers share, so a single candidate is the only possible label.
  if (candidates.length === 1) return candidates
  const candidatesWithAccountOrPod = queriedAccountsAndPods
    .filter(isNamedParticipant)
    .flatMap(accountOrPod => targetsContaining(accountOrPod, candidates))
  return candidates.filter(
    candidate => pathsWithDecidingPolicy.includes(candidate.path) || candidatesWithAccountOrPod.includes(candidate),
  )
}

/** Sorts values by their first target name. Values without a name come last. */
const byFirstName = ({ names: [a] }: NamedValue<unknown>, { names: [b] }: NamedValue<unknown>): number =>
  b === undefined || (a !== undefined && a < b) ? -1 : 1
