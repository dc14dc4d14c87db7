/**
 * Joins the charts, overlays and folders of a query into groups that can be installed together. Each group becomes one
 * row of the answer (rule 2 in README.md).
 */

import { isNamedParticipant, type Participant } from '../../analyzers/contract/reads.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { type InstallableChart, isChart } from '../charts/chart-target.ts'
import { identifyInCluster, type ListDefinitions, listAllDefinitions, listDefinitions } from '../targets/conflicts.ts'
import { type Groups, groupTargets } from '../targets/group.ts'
import { appliedObjects, isEntryPoint, isPartOfTarget, type Target } from '../targets/target.ts'
import { joinToEach } from './cloud-access.ts'
import { isAssumedNamespace } from './contents.ts'
import { findMatches } from './participants.ts'
import {
  definesParticipant,
  hasAnyParticipant,
  isAboutEverything,
  isAccountOrPods,
  mayHaveParticipant,
  type Query,
} from './query.ts'
import { isInEveryCluster, mayContinuePath, type ReadTest } from './relevance.ts'

interface Candidates {
  /** The targets that the query is about. Each group has one of them. */
  chosen: readonly Target[]
  /** The other targets that have an object that the query reads. */
  additions: readonly Target[]
  /** The user has picked the chosen targets by name. */
  isPicked: boolean
  isRead: ReadTest
  /** The targets whose identities join each group. */
  ofCloud: readonly Target[]
  /** The charts that only `helm` commands install. */
  publishedCharts: readonly InstallableChart[]
}

/**
 * Groups the targets of a query. An entry point is also a group by itself, and so is a chart or kustomization that the
 * user picked or that defines the query's account or a pod. Rule 4 drops it again if it lacks the other pod. One that
 * only binds the account is not an installation of it.
 */
export function* groupForQuery(
  { chosen, additions, isPicked, isRead, ofCloud, publishedCharts }: Candidates,
  query: Query,
  definitionsOf: ListDefinitions,
): Task<Groups<Target>> {
  const isDefinedIn = (target: Target) =>
    query.participants.some(participant => definesParticipant(target, participant))
  const isPart = (target: Target) => [...chosen, ...additions].some(whole => isPartOfTarget(target, whole))
  // An installer puts this chart elsewhere. A further release is only a guess, which casts no doubt on a binding in other files.
  const isSecondRelease = (target: Target) =>
    query.analyzer === 'rbac' &&
    isChart(target) &&
    publishedCharts.some(({ chart }) => chart === target.chart) &&
    !target.plan
  const isInstallation = (target: Target) =>
    target.source !== 'files' &&
    (isPicked || (!isAboutEverything(query) && isDefinedIn(target) && !isPart(target) && !isSecondRelease(target)))
  const alone = new Set(chosen.filter(target => isEntryPoint(target) || isInstallation(target)))
  // Other files only join an entry point that has a participant, because they could be for any cluster.
  const joinable = [
    ...chosen.filter(target => !isEntryPoint(target) || hasAnyParticipant(target, query)),
    ...additions.filter(target => !isEntryPoint(target)),
  ]
  const { groups, isComplete } = yield* groupTargets(joinable, {
    definitionsOf,
    maxGroups: INPUT_LIMITS.clusters,
    minimizesGroups: false,
  })
  const chosenSet = new Set(chosen)
  const dropGapOnlyTargets = query.request && !isPicked ? createGapFilter(query, chosenSet, isRead) : undefined
  const joined = distinctBy(
    groups.map(group => withoutCopies(dropGapOnlyTargets?.(group) ?? group, chosenSet, isRead)),
    group => group.map(target => joinable.indexOf(target)).join(),
  )
    .filter(group => group.some(target => chosenSet.has(target)))
    .filter(group => group.length > 1 || !group.some(target => alone.has(target)))
  const rows = joinBootstrapInstallers([...joined, ...Array.from(alone, target => [target])], isRead)
  return { groups: ofCloud.length > 0 ? yield* joinToEach(rows, ofCloud, definitionsOf) : rows, isComplete }
}

/**
 * A script that only installs unread charts, such as Argo CD itself, is no alternative to the entry points. Its gaps join them,
 * which can only add doubt.
 */
function joinBootstrapInstallers(groups: readonly (readonly Target[])[], isRead: ReadTest): (readonly Target[])[] {
  const isBootstrap = (target: Target) =>
    target.plan !== undefined &&
    !isEntryPoint(target) &&
    !isChart(target) &&
    !appliedObjects(target).some(object => isRead(object, target))
  const ofInstallers = groups.filter(group => group.every(isBootstrap))
  if (ofInstallers.length === 0 || !groups.some(group => group.some(isEntryPoint))) return [...groups]
  return groups
    .filter(group => !ofInstallers.includes(group))
    .map(group => (group.some(isEntryPoint) ? [...new Set([...group, ...ofInstallers.flat()])] : group))
}

/**
 * Returns a function that removes the targets that only add a gap to a group. Such a target stays if the gap may have a
 * named account or pod that the group lacks, may continue a path to cluster-admin, or acts on every cluster, as a
 * Kyverno rule does.
 */
function createGapFilter(query: Query, chosen: ReadonlySet<Target>, isRead: ReadTest) {
  const named = query.participants.filter(isNamedParticipant).filter(isAccountOrPods)
  const isAlwaysKept = memoize(
    (target: Target) =>
      hasAnyParticipant(target, query) ||
      target.gaps.some(isInEveryCluster) ||
      mayContinuePath(target, query) ||
      appliedObjects(target).some(object => isRead(object, target)),
  )
  return (group: readonly Target[]): readonly Target[] => {
    const missing = named.filter(participant => !group.some(target => definesParticipant(target, participant)))
    const kept = group.filter(
      target => isAlwaysKept(target) || missing.some(participant => mayHaveParticipant(target, participant)),
    )
    return kept.some(target => chosen.has(target)) ? kept : group
  }
}

/** Removes the targets that add nothing to a group, because its chosen targets define all objects that the query reads there. */
function withoutCopies(group: readonly Target[], chosen: ReadonlySet<Target>, isRead: ReadTest): Target[] {
  const definitions = group.filter(target => chosen.has(target)).map(listAllDefinitions)
  const isDefined = (object: KubernetesObject) =>
    definitions.some(keys => keys.has(object.memo(identifyInCluster) ?? ''))
  return group.filter(target => {
    if (chosen.has(target) || target.gaps.length > 0) return true
    const readObjects = appliedObjects(target).filter(object => isRead(object, target))
    return readObjects.length === 0 || !readObjects.every(isDefined)
  })
}

/**
 * Creates a function that lists a target's conflict keys for one query. In plain files, only the objects that it reads
 * count. A name without a namespace means one account or workload, so targets that have it in different namespaces conflict.
 */
export const createDefinitionLister = (
  isRead: ReadTest,
  { participants = [], followsAccounts }: Partial<Query> = {},
): ListDefinitions =>
  memoize((target: Target) => {
    const ofObjects =
      target.source === 'files' ? listDefinitions(target, object => isRead(object, target)) : listAllDefinitions(target)
    const ofNames = [
      ...participants.flatMap(participant => defineUnplacedName(participant, target)),
      ...(followsAccounts ? defineAccountSources(target) : []),
    ]
    return ofNames.length > 0 ? new Map([...ofObjects, ...ofNames]) : ofObjects
  })

/** Two overlays that get an account from the same base are alternatives, even if only one binds it. No path uses both. */
const defineAccountSources = (target: Target): [key: string, value: string][] =>
  appliedObjects(target)
    .filter(({ kind }) => kind === 'ServiceAccount')
    .map(account => [`${account.uri} ${account.memo(identifyInCluster)}`, target.path])

function defineUnplacedName(participant: Participant, target: Target): [key: string, value: string][] {
  if (participant.namespace !== undefined || participant.name === undefined) return []
  const namespaces = findMatches(participant, target)
    .filter(({ namespace, selector }) => namespace !== '' && !selector && !isAssumedNamespace(namespace, target))
    .map(({ namespace }) => namespace)
  return new Set(namespaces).size === 1 ? [[`namespace of ${participant.name}`, namespaces[0] ?? '']] : []
}
