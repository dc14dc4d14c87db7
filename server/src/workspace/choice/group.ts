/** Step 4: the deployments that share a cluster. */

import type { Task } from '../../base/task.ts'
import { type Deployment, isEntryPoint } from '../deployment.ts'
import { combineAlternatives } from './alternatives.ts'
import { createDecisiveTest, findJoiners } from './joiners.ts'
import type { ClusterQuestion } from './question.ts'
import type { Ranking } from './rank.ts'

/** Deployments without a common object. */
export type DeploymentGroup = readonly Deployment[]

export interface Grouping {
  groups: readonly DeploymentGroup[]
  /** False if the search for groups has stopped early. */
  isComplete: boolean
}

/**
 * Combines the winners into clusters. An entry point of Flux or Argo CD is a cluster of its own. The others are joined
 * by the bystanders that add something to the answer, in every combination that defines no object twice.
 */
export function* groupDeployments(
  { winners, bystanders, required }: Ranking,
  question: ClusterQuestion,
): Task<Grouping> {
  const chosen = winners.filter(deployment => !isEntryPoint(deployment))
  const joiners = findJoiners(chosen, bystanders, question)
  // The first of two alternatives is the one that stays in a set, so those that a group needs come first.
  const members = [...new Set([...required.filter(deployment => !isEntryPoint(deployment)), ...chosen, ...joiners])]
  // Only the combinations of those that add something to the answer can differ in it.
  const isDecisive = question.request ? createDecisiveTest(members, question) : () => false
  const { sets, isComplete } = chosen.length > 0 ? yield* combineAlternatives(members, { isDecisive }) : NO_SETS
  const groups = [...winners.filter(isEntryPoint).map(entryPoint => [entryPoint]), ...sets]
  const hasAny = (group: DeploymentGroup, wanted: readonly Deployment[]) =>
    wanted.some(deployment => group.includes(deployment))
  return {
    groups: groups.filter(group => hasAny(group, winners) && (required.length === 0 || hasAny(group, required))),
    isComplete,
  }
}

const NO_SETS = { sets: [], isComplete: true }
