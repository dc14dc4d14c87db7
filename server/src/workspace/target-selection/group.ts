/** Step 4: the targets that share a cluster. */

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
 * Combines the winners into clusters. An entry point of Flux or Argo CD is a cluster of its own. The rest is joined by
 * the relevant targets, in every combination without a conflict.
 */
export function* groupTargets(ranking: Ranking, query: Query): Task<Grouping> {
  const { winners, required, joinedEntryPoints } = ranking
  const { groups, isComplete } = yield* groupRest(ranking, query)
  const joined = joinedEntryPoints.flatMap(entryPoint => groups.map(group => [entryPoint, ...group]))
  const allGroups = [
    ...winners.filter(isEntryPoint).map(entryPoint => [entryPoint]),
    ...(joinedEntryPoints.length > 0 ? joined : groups),
  ]
  const hasAny = (group: TargetGroup, wanted: readonly Target[]) => wanted.some(target => group.includes(target))
  return {
    groups: allGroups.filter(group => hasAny(group, winners) && (required.length === 0 || hasAny(group, required))),
    isComplete,
  }
}

function* groupRest({ winners, others, required, joinedEntryPoints }: Ranking, query: Query): Task<Grouping> {
  const isRest = (target: Target) => !isEntryPoint(target)
  const chosen = winners.filter(isRest)
  if (chosen.length === 0) return { groups: [], isComplete: true }
  const isRead = createReadTest([...joinedEntryPoints, ...chosen, ...others], query)
  const isRelevant = createRelevanceTest(query, isRead)
  // The first of two that conflict is the one that stays in a set, so those that a group needs come first.
  const targets = [...new Set([...required.filter(isRest), ...chosen, ...others.filter(isRelevant)])]
  const { sets, isComplete } = yield* findCompatibleSets(targets, {
    definitionsOf: createDefinitionLister(isRead),
    // For a list, it is enough that each target is in one cluster.
    ...(query.request && { isRelevant }),
  })
  return { groups: sets, isComplete }
}
