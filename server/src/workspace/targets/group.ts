/** Joins targets into groups that can share a cluster. `explain`, `check` and `diff` all use `groupTargets`. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { createJoiner, type Definer, type ListDefinitions, listAllDefinitions } from './conflicts.ts'
import { standsAlone, type Target } from './target.ts'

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
  const { groups } = yield* groupTargets(targets.filter(target => !standsAlone(target)))
  return [...targets.filter(standsAlone).map(target => [target]), ...groups]
}
