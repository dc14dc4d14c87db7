/** Rule 2: joins targets into groups that can share a cluster. `explain`, `check` and `diff` all use `groupTargets`. */

import { distinctBy } from '../../base/distinct-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isEntryPoint, type Target } from '../target.ts'
import {
  createJoiner,
  type Definer,
  identifyInCluster,
  type ListDefinitions,
  listAllDefinitions,
  type ReadTest,
} from './conflicts.ts'
import { appliedObjects } from './contents.ts'
import { definesParticipant, hasAnyParticipant, isAboutEverything, type Query } from './query.ts'

/** Targets that can share a cluster. */
export type TargetGroup = readonly Target[]

export interface Groups<T> {
  /** Each group keeps its targets in input order. */
  groups: (readonly T[])[]
  /** False if the limit has left a target without a group. */
  isComplete: boolean
}

interface Grouping<T> {
  /** Default: every object counts. */
  definitionsOf?: ListDefinitions<T>
  /** Default: as many as fit into memory. */
  maxGroups?: number
  /**
   * By default, equally near targets that have no group yet are taken first, so that few groups cover all. If false,
   * they are taken in input order, so that each target is tried with the likeliest others.
   */
  minimizesGroups?: boolean
  /** The targets that are in every group. */
  required?: readonly T[]
}

/**
 * Puts each target into a group. A target that is in no group yet starts one, and takes along all that do not conflict
 * with it, nearest first. An entry point starts no group, but can be taken along.
 */
export function* groupTargets<T extends Definer>(targets: readonly T[], grouping: Grouping<T> = {}): Task<Groups<T>> {
  const {
    definitionsOf = listAllDefinitions,
    maxGroups = findMaxGroups(targets),
    required = [],
    minimizesGroups = true,
  } = grouping
  const ungrouped = new Set(targets.filter(({ source }) => required.length > 0 || source !== 'entry point'))
  const candidates = [...required, ...targets]
  if (ungrouped.size === 0 || candidates.length === 1)
    return { groups: ungrouped.size > 0 ? [candidates] : [], isComplete: true }
  const join = yield* createJoiner(candidates, definitionsOf)
  const groups: T[][] = []
  for (const first of ungrouped) {
    if (groups.length >= maxGroups) return { groups, isComplete: false }
    if (!join([...required, first]).has(first)) continue
    const queue = minimizesGroups ? [...new Set([...ungrouped, ...targets])] : targets
    const members = join([...required, first, ...sortByNearness(queue, first)])
    for (const target of members) ungrouped.delete(target)
    groups.push(candidates.filter(target => members.has(target)))
    yield
  }
  return { groups, isComplete: true }
}

export function without(targets: readonly Target[], excluded: readonly Target[]): Target[] {
  const excludedSet = new Set(excluded)
  return targets.filter(target => !excludedSet.has(target))
}

const findMaxGroups = (targets: readonly Definer[]): number =>
  Math.max(2, INPUT_LIMITS.builtObjects / targets.reduce((sum, { resources }) => sum + resources.length, 1))

/** Sorts targets by the folder names that they share with `origin`, so that web/prod prefers db/prod to db/dev. */
function sortByNearness<T extends Definer>(targets: readonly T[], origin: T): T[] {
  const names = new Set(origin.path.split('/'))
  const countShared = memoize(({ path }: T) => path.split('/').filter(name => names.has(name)).length)
  return targets.toSorted((a, b) => countShared(b) - countShared(a))
}

/** Groups targets without a query, for `check` and `diff`. Every object counts for conflicts. */
export function* groupAllTargets(targets: readonly Target[]): Task<TargetGroup[]> {
  const { groups } = yield* groupTargets(targets.filter(target => !isEntryPoint(target)))
  return [...targets.filter(isEntryPoint).map(entryPoint => [entryPoint]), ...groups]
}

interface Candidates {
  /** The targets that the query is about. Each group has one of them. */
  chosen: readonly Target[]
  /** The other targets that have an object that the query reads. */
  additions: readonly Target[]
  /** The user has picked the chosen targets by name. */
  isPicked: boolean
  isRead: ReadTest
}

/**
 * Groups the targets of a query. An entry point is also a group by itself, and so is a chart or kustomization that the
 * user picked or that defines the query's account or a pod. Rule 4 drops it again if it lacks the other pod. One that
 * only binds the account is not an installation of it.
 */
export function* groupForQuery(
  { chosen, additions, isPicked, isRead }: Candidates,
  query: Query,
  definitionsOf: ListDefinitions,
): Task<Groups<Target>> {
  const isDefinedIn = (target: Target) =>
    query.participants.some(participant => definesParticipant(target, participant))
  const isInstallation = (target: Target) =>
    target.source !== 'files' && (isPicked || (!isAboutEverything(query) && isDefinedIn(target)))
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
  const joined = distinctBy(
    groups.map(group => withoutCopies(group, chosenSet, isRead)),
    group => group.map(target => joinable.indexOf(target)).join(),
  )
    .filter(group => group.some(target => chosenSet.has(target)))
    .filter(group => group.length > 1 || !group.some(target => alone.has(target)))
  return { groups: [...joined, ...Array.from(alone, target => [target])], isComplete }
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
