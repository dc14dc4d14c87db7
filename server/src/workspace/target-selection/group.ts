/** Step 4 of target selection: groups targets into clusters. */

import type { Task } from '../../base/task.ts'
import { isEntryPoint, type Target } from '../target.ts'
import { createDefinitionLister, findCompatibleSets, type TargetGroup } from './conflicts.ts'
import type { Query } from './query.ts'
import type { Ranking } from './rank.ts'
import { createReadTest, createRelevanceTest } from './relevance.ts'

export interface Grouping {
  groups: readonly TargetGroup[]
  /** False if the search for groups has stopped early. */
  isComplete: boolean
}

/**
 * Groups the ranked targets into the clusters to evaluate. Each Flux or Argo CD entry point is a cluster of its own. Other
 * targets are combined in every way that has no conflict: overlays/dev and overlays/prod are two clusters, and a folder
 * of shared roles joins both.
 */
export function* groupTargets(ranking: Ranking, query: Query): Task<Grouping> {
  const { winners, required, joinedEntryPoints } = ranking
  const entryPointGroups = winners.filter(isEntryPoint).map(entryPoint => [entryPoint])
  const { groups: otherGroups, isComplete } = yield* groupRest(ranking, query)
  const groups = [...entryPointGroups, ...joinEntryPoints(otherGroups, joinedEntryPoints)]
    .filter(group => includesAny(group, winners))
    .filter(group => required.length === 0 || includesAny(group, required))
  return { groups, isComplete }
}

/** Pairs each group with each entry point that defines the query's service account but lacks its binding. */
function joinEntryPoints(groups: readonly TargetGroup[], entryPoints: readonly Target[]): readonly TargetGroup[] {
  if (entryPoints.length === 0) return groups
  return entryPoints.flatMap(entryPoint => groups.map(group => [entryPoint, ...group]))
}

const includesAny = (group: TargetGroup, targets: readonly Target[]): boolean =>
  targets.some(target => group.includes(target))

/**
 * Groups the chosen charts, overlays and folders that Flux or Argo CD does not deploy into clusters without conflicts.
 * Other targets join them if the query reads one of their objects, such as a shared ClusterRole.
 */
function* groupRest(
  { winners, others: otherTargets, required: openFileTargets, joinedEntryPoints }: Ranking,
  query: Query,
): Task<Grouping> {
  const isOutsideGitOps = (target: Target) => !isEntryPoint(target)
  const chosenTargets = winners.filter(isOutsideGitOps)
  if (chosenTargets.length === 0) return { groups: [], isComplete: true }
  const isRead = createReadTest([...joinedEntryPoints, ...chosenTargets, ...otherTargets], query)
  const isRelevant = createRelevanceTest(query, isRead)
  // The earlier target wins a conflict, so list the targets with the open file and the chosen targets first.
  const targets = [
    ...new Set([...openFileTargets.filter(isOutsideGitOps), ...chosenTargets, ...otherTargets.filter(isRelevant)]),
  ]
  const { sets, isComplete } = yield* findCompatibleSets(targets, {
    definitionsOf: createDefinitionLister(isRead),
    // A request tries every combination. For a list, it is enough that each target is in one cluster.
    ...(query.request && { isRelevant }),
  })
  return { groups: sets, isComplete }
}
