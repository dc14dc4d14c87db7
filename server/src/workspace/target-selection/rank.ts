/** Step 3 of target selection: decides which chosen targets are evaluated, and which other targets can join them. */

import type { Participant } from '../../analyzers/reads.ts'
import { groupBy } from '../../base/group-by.ts'
import { compareChartVersions } from '../../helm/chart.ts'
import { isChart } from '../charts/chart-target.ts'
import { isClusterServiceVersion } from '../operator-bundles.ts'
import { isEnabled, isEntryPoint, type Target } from '../target.ts'
import { createRepetitionTest } from './conflicts.ts'
import { appliedObjects } from './contents.ts'
import type { ListedTargets } from './list.ts'
import { bindsAccount, hasInWrittenNamespace, hasParticipant, mayHaveParticipant, type Query } from './query.ts'
import { createReadTest, createRelevanceTest } from './relevance.ts'

export interface Ranking {
  /** The chosen targets that did not lose. Each cluster contains at least one winner. */
  winners: readonly Target[]
  /** The targets that were neither chosen nor eliminated. They join a winner if they are relevant to the query. */
  others: readonly Target[]
  /**
   * The relevant targets that contain the open file. Unless this list is empty, each cluster must contain one of them.
   */
  required: readonly Target[]
  /**
   * Entry points that have the service account but no binding for it. The winners provide the binding, and join each of
   * these entry points.
   */
  joinedEntryPoints: readonly Target[]
}

/**
 * Eliminates the chosen targets that must not affect the verdict: targets that no entry point applies, plain copies of
 * a kustomization or chart, older chart versions, and inputs of OLM bundles. Targets that contain the open file take
 * precedence.
 */
export function rankTargets(candidates: ListedTargets, chosenTargets: readonly Target[], query: Query): Ranking {
  const nonGitOpsTargets = candidates.targets.filter(target => isEnabled(target) && !isEntryPoint(target))
  const otherTargets = without(nonGitOpsTargets, chosenTargets)
  if (candidates.selected.length > 0)
    return { winners: chosenTargets, others: otherTargets, required: [], joinedEntryPoints: [] }

  const hasOpenFile = ({ files }: Target) => files.has(candidates.openFile ?? '')
  // Plain files never lose to other plain files. If there is no other source, skip the relevance search unless it can
  // find the open file.
  const canOthersMatter = nonGitOpsTargets.some(({ source }) => source !== 'files') || otherTargets.some(hasOpenFile)
  const relevantTargets = canOthersMatter
    ? [...chosenTargets, ...findRelevant(otherTargets, chosenTargets, query)]
    : chosenTargets
  const openFileTargets = relevantTargets.filter(hasOpenFile)
  const { losers, joinedEntryPoints = [] } = compareSources(chosenTargets, openFileTargets, query)
  const copies = [
    ...findPlainCopies(relevantTargets),
    ...findOlderCharts(relevantTargets),
    ...findBundleInputs(chosenTargets, query),
  ]
  const allLosers = [...losers, ...without(copies, openFileTargets)]
  return {
    winners: without(chosenTargets, allLosers),
    others: without(otherTargets, allLosers),
    required: openFileTargets,
    joinedEntryPoints,
  }
}

/** Filters `others` to the targets that contribute to an answer about the chosen targets. */
export function findRelevant(others: readonly Target[], chosen: readonly Target[], query: Query): Target[] {
  if (chosen.length === 0 || others.length === 0) return []
  return others.filter(createRelevanceTest(query, createReadTest([...chosen, ...others], query)))
}

export function without(targets: readonly Target[], excluded: readonly Target[]): Target[] {
  const isExcluded = new Set(excluded)
  return targets.filter(target => !isExcluded.has(target))
}

/**
 * Decides which targets to drop (`losers`) if a query matches both Flux or Argo CD installations (entry points) and
 * other charts, overlays or folders. Entry points define what really runs, so the other targets lose unless they have
 * the editor's open file, or a user, pod or binding that the entry points lack.
 */
function compareSources(
  chosenTargets: readonly Target[],
  openFileTargets: readonly Target[],
  { analyzer, participants, request }: Query,
): { losers: readonly Target[]; joinedEntryPoints?: readonly Target[] } {
  const entryPoints = chosenTargets.filter(isEntryPoint)
  const nonGitOpsTargets = without(chosenTargets, entryPoints)
  if (entryPoints.length === 0 || nonGitOpsTargets.length === 0) return { losers: [] }
  if (openFileTargets.length > 0) return { losers: openFileTargets.some(isEntryPoint) ? nonGitOpsTargets : entryPoints }

  const copies = nonGitOpsTargets.filter(createRepetitionTest(entryPoints))
  const isListOfAllConnections = analyzer === 'network-policy' && request === undefined && participants.length === 0
  if (isListOfAllConnections) return { losers: copies }
  const additions = without(nonGitOpsTargets, copies)
  // A script may apply the binding for an entry point's service account. The entry point is then only evaluated
  // together with the target that has the binding.
  const account = participants.find(participant => isOnlyBoundIn(additions, entryPoints, participant))
  if (account) {
    const joinedEntryPoints = entryPoints.filter(entryPoint => hasParticipant(entryPoint, account))
    return { losers: [...entryPoints, ...copies], joinedEntryPoints }
  }
  return {
    losers: participants.some(participant => isOnlyKnownIn(nonGitOpsTargets, entryPoints, participant))
      ? []
      : nonGitOpsTargets,
  }
}

/**
 * Checks whether an entry point has a service account that only a target in `rest` binds. Such a binding is often
 * applied by a script.
 */
export function isOnlyBoundIn(rest: readonly Target[], entryPoints: readonly Target[], account: Participant): boolean {
  return (
    entryPoints.some(entryPoint => hasParticipant(entryPoint, account)) &&
    !entryPoints.some(entryPoint => bindsAccount(entryPoint, account)) &&
    rest.some(target => bindsAccount(target, account) && hasInWrittenNamespace(target, account))
  )
}

/**
 * Checks whether a participant is in `rest` but in no entry point. If an entry point's gap may contain the participant,
 * `rest` must have it with an explicit namespace.
 */
function isOnlyKnownIn(rest: readonly Target[], entryPoints: readonly Target[], participant: Participant): boolean {
  if (entryPoints.some(entryPoint => hasParticipant(entryPoint, participant))) return false
  const has = entryPoints.some(entryPoint => mayHaveParticipant(entryPoint, participant))
    ? hasInWrittenNamespace
    : hasParticipant
  return rest.some(target => has(target, participant))
}

/**
 * Finds the plain files that duplicate objects of a kustomization or chart. They are usually its rendered output or a
 * test fixture.
 */
function findPlainCopies(concerned: readonly Target[]): Target[] {
  const sources = concerned.filter(({ source }) => source === 'kustomization' || source === 'chart')
  if (sources.length === 0) return []
  const repeats = createRepetitionTest(sources)
  return concerned.filter(target => target.source === 'files' && repeats(target))
}

/**
 * Finds the charts for which a newer version with the same name exists. Some repositories keep one folder per chart
 * version.
 */
function findOlderCharts(concerned: readonly Target[]): Target[] {
  const byName = groupBy(concerned.filter(isChart), ({ chart }) => chart.name)
  return [...byName.values()].flatMap(releases =>
    releases.filter(({ chart }) => releases.some(newer => compareChartVersions(newer.chart, chart) > 0)),
  )
}

/**
 * Finds the kustomizations with a ClusterServiceVersion, which are inputs of an OLM bundle. Returns them only if
 * another kustomization binds the account.
 */
function findBundleInputs(chosen: readonly Target[], { participants }: Query): Target[] {
  const kustomizations = chosen.filter(({ source }) => source === 'kustomization')
  const inputs = kustomizations.filter(target => appliedObjects(target).some(isClusterServiceVersion))
  const hasBinding = (target: Target) => participants.some(participant => bindsAccount(target, participant))
  return without(kustomizations, inputs).some(hasBinding) ? inputs : []
}
