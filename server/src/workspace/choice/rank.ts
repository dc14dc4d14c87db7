/** Step 3: which of the chosen deployments are asked, and which others can join them. */

import { groupBy } from '../../base/group-by.ts'
import { compareChartVersions } from '../../helm/chart.ts'
import { isChart } from '../charts/chart-deployment.ts'
import { type Deployment, isEntryPoint, isSwitchedOn } from '../deployment.ts'
import { createRepetitionTest } from './alternatives.ts'
import { findJoiners } from './joiners.ts'
import type { ListedDeployments } from './list.ts'
import { type ClusterQuestion, hasTarget, mayHaveTarget } from './question.ts'
import type { QueryTarget } from './targets.ts'

export interface Ranking {
  /** Each cluster has at least one of them. */
  winners: readonly Deployment[]
  /** Chosen ones that never change the verdict. */
  losers: readonly Deployment[]
  /** They have not lost, and can join a winner. */
  bystanders: readonly Deployment[]
  /** If there are any, each cluster has one of them too. They contain the open file. */
  required: readonly Deployment[]
}

/**
 * Sorts out the chosen deployments that must not change the verdict: what no entry point applies, plain copies of a
 * built source, and older versions of a chart. A deployment with the open file never loses.
 */
export function rankDeployments(
  listed: ListedDeployments,
  chosen: readonly Deployment[],
  question: ClusterQuestion,
): Ranking {
  const nonEntryPoints = listed.deployments.filter(deployment => isSwitchedOn(deployment) && !isEntryPoint(deployment))
  if (listed.selected.length > 0)
    return { winners: chosen, losers: [], bystanders: without(nonEntryPoints, chosen), required: [] }

  const hasOpenFile = ({ files }: Deployment) => files.has(listed.openFile ?? '')
  // Plain files only lose to another source, so among themselves the joiners only matter if one has the open file.
  const canJoinersMatter =
    nonEntryPoints.some(({ source }) => source !== 'files') || without(nonEntryPoints, chosen).some(hasOpenFile)
  const concerned = [
    ...chosen,
    ...(canJoinersMatter ? findJoiners(chosen, without(nonEntryPoints, chosen), question) : []),
  ]
  const required = concerned.filter(hasOpenFile)
  const lost = new Set([
    ...outrankedBySource(chosen, required, question),
    ...without(repeatedFiles(concerned), required),
    ...without(olderCharts(concerned), required),
  ])
  const hasLost = (deployment: Deployment) => lost.has(deployment)
  return {
    winners: chosen.filter(deployment => !hasLost(deployment)),
    losers: chosen.filter(hasLost),
    bystanders: without(nonEntryPoints, chosen).filter(deployment => !hasLost(deployment)),
    required,
  }
}

const without = (deployments: readonly Deployment[], excluded: readonly Deployment[]): Deployment[] => {
  const isExcluded = new Set(excluded)
  return deployments.filter(deployment => !isExcluded.has(deployment))
}

/**
 * The chosen deployments that lose to an entry point, or the entry points that lose to the open file. What Flux or Argo
 * CD applies is what runs. The rest only counts if it has something that they cannot have.
 */
function outrankedBySource(
  chosen: readonly Deployment[],
  required: readonly Deployment[],
  { targets }: ClusterQuestion,
): Deployment[] {
  const entryPoints = chosen.filter(isEntryPoint)
  const rest = without(chosen, entryPoints)
  if (entryPoints.length === 0) return []
  if (required.length > 0) return required.some(isEntryPoint) ? rest : entryPoints
  const isOnlyInRest = (target: QueryTarget) =>
    rest.some(deployment => hasTarget(deployment, target)) &&
    !entryPoints.some(deployment => hasTarget(deployment, target) || mayHaveTarget(deployment, target))
  return targets.some(isOnlyInRest) ? [] : rest
}

/** Plain files with the objects of a kustomization or chart are usually its output, or a test of it. */
function repeatedFiles(concerned: readonly Deployment[]): Deployment[] {
  const sources = concerned.filter(({ source }) => source === 'kustomization' || source === 'chart')
  if (sources.length === 0) return []
  const repeats = createRepetitionTest(sources)
  return concerned.filter(deployment => deployment.source === 'files' && repeats(deployment))
}

/** Some repositories keep a folder for each release of their chart. */
function olderCharts(concerned: readonly Deployment[]): Deployment[] {
  const byName = groupBy(concerned.filter(isChart), ({ chart }) => chart.name)
  return [...byName.values()].flatMap(releases =>
    releases.filter(({ chart }) => releases.some(newer => compareChartVersions(newer.chart, chart) > 0)),
  )
}
