/** Names the deployments in which the candidates of a question differ. */

import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import type { ClusterCandidate } from '../choice/candidate.ts'
import { deploymentsContaining, isNamedTarget, type QueryTarget } from '../choice/targets.ts'
import type { Deployment } from '../deployment.ts'
import { readObjectName } from '../kustomize/resource.ts'
import type { Snapshot } from '../snapshot.ts'
import type { Answer, Question } from './across.ts'
import type { Assumption } from './scenario.ts'

const objectsByDocument = memoizeByObject(({ sources }: ClusterCandidate) =>
  groupBy(sources.keys(), ({ outer }) => outer),
)

/** The objects in a candidate that these ones are made from. Overlays can build several from the same text. */
export const findOriginObjects = (
  objects: readonly KubernetesObject[],
  candidate: ClusterCandidate,
): KubernetesObject[] =>
  objects.flatMap(object =>
    (objectsByDocument(candidate).get(object.outer) ?? []).filter(built => {
      const [writtenName, builtName] = [readObjectName(object), readObjectName(built)]
      return (
        isSameObject(built, object) &&
        writtenName.name === builtName.name &&
        ['', writtenName.namespace].includes(builtName.namespace)
      )
    }),
  )

/** The paths of the deployments or optional parts that have these objects. */
export const findSourcePaths = (objects: readonly KubernetesObject[], candidate: ClusterCandidate): string[] =>
  findOriginObjects(objects, candidate).flatMap(origin => candidate.sources.get(origin) ?? [])

/** Names what is applied in one candidate and not in the other, if possible the source of an object that decides. */
export function describeDifference(
  snapshot: Snapshot,
  candidate: ClusterCandidate,
  otherCandidate: ClusterCandidate,
  deciding: readonly KubernetesObject[],
): Assumption {
  const onlyIn = (a: ClusterCandidate, b: ClusterCandidate) =>
    [...a.sources].filter(([object]) => !b.sources.has(object))
  const [more, fewer] = [onlyIn(candidate, otherCandidate), onlyIn(otherCandidate, candidate)]
  const decisive = findOriginObjects(deciding, candidate).find(object => !otherCandidate.sources.has(object))
  const title = titleOfDeployment(
    snapshot.nameOf((decisive && candidate.sources.get(decisive)) ?? [...more, ...fewer][0]?.[1] ?? ''),
  )
  return { reason: `whether ${title} is applied`, condition: `${title} is ${more.length > 0 ? '' : 'not '}applied` }
}

export const titleOfDeployment = (name: string): string => (name === '.' ? 'the current folder' : name)

export interface NamedValue<T> {
  value: T
  isDefinite: boolean
  /** Empty for the deployments that lack what decides in the others. */
  names: string[]
}

/** The different values, each with the deployments that lead to it. */
export function groupValuesByDeployment<T>(
  snapshot: Snapshot,
  asked: readonly ClusterCandidate[],
  { cases, alternatives }: Answer<T>,
  { targets, isSame, decidingObjects }: Question<T> & { targets: readonly QueryTarget[] },
): NamedValue<T>[] {
  if (alternatives.length === 0) return []
  const values: NamedValue<T>[] = []
  const occurrences = groupBy(
    asked.flatMap(({ deployments }) => deployments),
    deployment => deployment,
  )
  for (const [i, { value, assumptions }] of cases.entries()) {
    const candidate = asked[i] as ClusterCandidate
    const distinctive = candidate.deployments.filter(deployment => occurrences.get(deployment)?.length !== asked.length)
    const telling = findTellingDeployments(distinctive, findSourcePaths(decidingObjects(value), candidate), targets)
    const isDefinite = assumptions.length === 0
    const same = values.find(known => known.isDefinite === isDefinite && isSame(known.value, value))
    const names = [...new Set([...(same?.names ?? []), ...telling.map(({ path }) => snapshot.nameOf(path))])]
    if (same) same.names = names
    else values.push({ value, isDefinite, names })
  }
  // With independent choices, one deployment can be a part of different results. Names would then mislead.
  const allNames = values.flatMap(({ names }) => names)
  const isClear =
    new Set(allNames).size === allNames.length && values.filter(({ names }) => names.length === 0).length < 2
  return isClear ? values.sort(byFirstName) : []
}

/** Of the deployments that not every candidate has, those that contain what decides or what is asked about. */
function findTellingDeployments(
  distinctive: readonly Deployment[],
  decidingPaths: readonly string[],
  targets: readonly QueryTarget[],
): readonly Deployment[] {
  if (distinctive.length === 1) return distinctive
  const withTarget = targets.filter(isNamedTarget).flatMap(target => deploymentsContaining(target, distinctive))
  return distinctive.filter(deployment => decidingPaths.includes(deployment.path) || withTarget.includes(deployment))
}

/** Those without a name come last. */
const byFirstName = ({ names: [a] }: NamedValue<unknown>, { names: [b] }: NamedValue<unknown>): number =>
  b === undefined || (a !== undefined && a < b) ? -1 : 1
