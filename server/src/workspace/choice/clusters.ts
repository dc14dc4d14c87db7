/**
 * Decides which deployments a question is about. A repository has more than one cluster runs: overlays for each stage,
 * examples, tests and old releases. The five steps are the same for every command and for the editor.
 *
 * The question `list secrets --as shop/web` in this repository goes as follows:
 *
 *     overlays/dev, overlays/prod   kustomizations that both have the account shop/web
 *     e2e/old-release.yaml          a plain file with the same account
 *     platform/roles                plain files with the ClusterRole that the account is bound to
 *     examples/flux                 an entry point of Flux with nothing in the namespace shop
 *
 * 1. List: all five are deployments.
 * 2. Choose: the overlays and e2e/old-release.yaml have the account.
 * 3. Rank: the plain file repeats objects of the overlays, so it loses. It is a remark if it answers differently.
 * 4. Group: the overlays define the same objects, so they are two clusters. platform/roles joins each of them.
 * 5. Compare: both clusters have the account, so both are asked. If they disagree, the answer is "depends".
 *
 * For `list secrets --as blog/web`, nothing is chosen, and there is no verdict.
 */

import type { ExplainOptions } from '../../api/explanation.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { type Deployment, isEntryPoint, isSwitchedOn } from '../deployment.ts'
import type { Snapshot } from '../snapshot.ts'
import { type ClusterCandidate, createClusterCandidate } from './candidate.ts'
import { chooseDeployments } from './choose.ts'
import { type DeploymentGroup, groupDeployments } from './group.ts'
import { listDeploymentsFor } from './list.ts'
import { type ClusterQuestion, hasAnyTarget, hasTarget, mayHaveTarget, withAddressesResolved } from './question.ts'
import { rankDeployments } from './rank.ts'
import { isNamedTarget, type QueryTarget } from './targets.ts'

/** The clusters to ask. They are alternatives. */
export interface ClusterChoice {
  /** At least one. */
  clusters: readonly ClusterCandidate[]
  /** No deployment is about the question. The only cluster then has all of them, to find similar names and gaps. */
  isEmpty: boolean
  /** False if there are more possible clusters than were tried. */
  isComplete: boolean
  /** The deployments that the user has selected. */
  selected: readonly Deployment[]
  /** The deployments that have something of the question and lost, each in a cluster that would be asked without the winners. */
  outranked(): Task<{ deployment: Deployment; cluster: ClusterCandidate }[]>
  /** There are entry points, and the clusters are not among them. */
  isUnreached: boolean
}

/** Runs the five steps that the top of this file describes. Each `yield` is a pause for the language server. */
export function* chooseClusters(
  snapshot: Snapshot,
  asked: ClusterQuestion,
  options: ExplainOptions,
): Task<ClusterChoice> {
  const listed = yield* listDeploymentsFor(snapshot, asked, options)
  const question = withAddressesResolved(asked, listed.deployments)
  const chosen = chooseDeployments(listed, question)
  yield
  const ranking = rankDeployments(listed, chosen, question)
  yield
  const { groups, isComplete } = yield* groupDeployments(ranking, question)
  const compared = clustersToCompare(groups, question)
  yield

  const toCandidate = (deployments: readonly Deployment[]) =>
    createClusterCandidate(
      snapshot,
      deployments,
      deployments.flatMap(({ openParts = [] }) => openParts),
    )
  const isEmpty = compared.length === 0
  return {
    clusters: isEmpty ? [toCandidate(listed.deployments.filter(isSwitchedOn))] : compared.map(toCandidate),
    isEmpty,
    isComplete,
    selected: listed.selected,
    outranked: () =>
      mapTask(
        ranking.losers.filter(loser => hasAnyTarget(loser, question)),
        function* (deployment) {
          const alone = yield* groupDeployments({ ...ranking, winners: [deployment], required: [deployment] }, question)
          return { deployment, cluster: toCandidate(alone.groups[0] ?? [deployment]) }
        },
      ),
    isUnreached: !isEmpty && listed.deployments.some(isActiveEntryPoint) && !compared.flat().some(isActiveEntryPoint),
  }
}

const isActiveEntryPoint = (deployment: Deployment): boolean => isEntryPoint(deployment) && isSwitchedOn(deployment)

/**
 * Keeps the groups that have most of what the question names. This is step 5. An overlay with both ends of a connection
 * is meant, and not one that lacks an end.
 */
function clustersToCompare(groups: readonly DeploymentGroup[], question: ClusterQuestion): DeploymentGroup[] {
  const targets = question.targets.filter(isNamedTarget)
  const weigh = (group: DeploymentGroup, target: QueryTarget): number => {
    // To have one more target counts more than any number that a gap may have.
    if (group.some(deployment => hasTarget(deployment, target))) return targets.length + 1
    return group.some(deployment => mayHaveTarget(deployment, target)) ? 1 : 0
  }
  const scores = groups.map(group => targets.reduce((sum, target) => sum + weigh(group, target), 0))
  const best = Math.max(...scores)
  return groups.filter((_, i) => scores[i] === best)
}
