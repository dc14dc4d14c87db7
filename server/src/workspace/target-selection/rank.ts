/** Step 3: which of the chosen targets are asked, and which others can join them. */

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
  /** Each cluster has at least one of them. */
  winners: readonly Target[]
  /** They were not chosen and have not lost. Those that are relevant join a winner. */
  others: readonly Target[]
  /** If there are any, each cluster has one of them too. They contain the open file. */
  required: readonly Target[]
  /** Entry points that have the account, but no binding for it. The winners bind it, and join each of them. */
  joinedEntryPoints: readonly Target[]
}

/**
 * Sorts out the chosen targets that must not change the verdict: what no entry point applies, plain copies of a
 * built source, and older versions of a chart. A target with the open file never loses.
 */
export function rankTargets(listed: ListedTargets, chosen: readonly Target[], query: Query): Ranking {
  const joinable = listed.targets.filter(target => isEnabled(target) && !isEntryPoint(target))
  const others = without(joinable, chosen)
  if (listed.selected.length > 0) return { winners: chosen, others, required: [], joinedEntryPoints: [] }

  const hasOpenFile = ({ files }: Target) => files.has(listed.openFile ?? '')
  // Plain files only lose to another source, so among themselves the others only matter if one has the open file.
  const canOthersMatter = joinable.some(({ source }) => source !== 'files') || others.some(hasOpenFile)
  const concerned = canOthersMatter ? [...chosen, ...findRelevant(others, chosen, query)] : chosen
  const required = concerned.filter(hasOpenFile)
  const { losers, joinedEntryPoints = [] } = compareSources(chosen, required, query)
  const copies = [...findPlainCopies(concerned), ...findOlderCharts(concerned), ...findBundleInputs(chosen, query)]
  const allLosers = [...losers, ...without(copies, required)]
  return { winners: without(chosen, allLosers), others: without(others, allLosers), required, joinedEntryPoints }
}

/** Those of `others` that add something to an answer about the chosen targets. */
export function findRelevant(others: readonly Target[], chosen: readonly Target[], query: Query): Target[] {
  if (chosen.length === 0 || others.length === 0) return []
  return others.filter(createRelevanceTest(query, createReadTest([...chosen, ...others], query)))
}

export function without(targets: readonly Target[], excluded: readonly Target[]): Target[] {
  const isExcluded = new Set(excluded)
  return targets.filter(target => !isExcluded.has(target))
}

/**
 * Decides between the entry points and the rest. What Flux or Argo CD applies is what runs, so the rest loses unless
 * it has something that they lack.
 */
function compareSources(
  chosen: readonly Target[],
  required: readonly Target[],
  { analyzer, participants, request }: Query,
): { losers: readonly Target[]; joinedEntryPoints?: readonly Target[] } {
  const entryPoints = chosen.filter(isEntryPoint)
  const rest = without(chosen, entryPoints)
  if (entryPoints.length === 0 || rest.length === 0) return { losers: [] }
  if (required.length > 0) return { losers: required.some(isEntryPoint) ? rest : entryPoints }

  const copies = rest.filter(createRepetitionTest(entryPoints))
  const isListOfAllConnections = analyzer === 'network-policy' && request === undefined && participants.length === 0
  if (isListOfAllConnections) return { losers: copies }
  const additions = without(rest, copies)
  const account = participants.find(participant => isOnlyBoundIn(additions, entryPoints, participant))
  if (account) {
    const joinedEntryPoints = entryPoints.filter(entryPoint => hasParticipant(entryPoint, account))
    return { losers: [...entryPoints, ...copies], joinedEntryPoints }
  }
  return { losers: participants.some(participant => isOnlyKnownIn(rest, entryPoints, participant)) ? [] : rest }
}

/** Whether an entry point has an account, and only the rest binds it. A script often applies such a binding. */
export function isOnlyBoundIn(rest: readonly Target[], entryPoints: readonly Target[], account: Participant): boolean {
  return (
    entryPoints.some(entryPoint => hasParticipant(entryPoint, account)) &&
    !entryPoints.some(entryPoint => bindsAccount(entryPoint, account)) &&
    rest.some(target => bindsAccount(target, account) && hasInWrittenNamespace(target, account))
  )
}

/** Whether only the rest has a participant. Against a gap that may have it, a namespace that is only assumed is too weak. */
function isOnlyKnownIn(rest: readonly Target[], entryPoints: readonly Target[], participant: Participant): boolean {
  if (entryPoints.some(entryPoint => hasParticipant(entryPoint, participant))) return false
  const has = entryPoints.some(entryPoint => mayHaveParticipant(entryPoint, participant))
    ? hasInWrittenNamespace
    : hasParticipant
  return rest.some(target => has(target, participant))
}

/** Plain files with the objects of a kustomization or chart are usually its output, or a test of it. */
function findPlainCopies(concerned: readonly Target[]): Target[] {
  const sources = concerned.filter(({ source }) => source === 'kustomization' || source === 'chart')
  if (sources.length === 0) return []
  const repeats = createRepetitionTest(sources)
  return concerned.filter(target => target.source === 'files' && repeats(target))
}

/** Some repositories keep a folder for each release of their chart. */
function findOlderCharts(concerned: readonly Target[]): Target[] {
  const byName = groupBy(concerned.filter(isChart), ({ chart }) => chart.name)
  return [...byName.values()].flatMap(releases =>
    releases.filter(({ chart }) => releases.some(newer => compareChartVersions(newer.chart, chart) > 0)),
  )
}

/** A kustomization with a ClusterServiceVersion is the input of an OLM bundle. It loses to another one that binds the account. */
function findBundleInputs(chosen: readonly Target[], { participants }: Query): Target[] {
  const kustomizations = chosen.filter(({ source }) => source === 'kustomization')
  const inputs = kustomizations.filter(target => appliedObjects(target).some(isClusterServiceVersion))
  const hasBinding = (target: Target) => participants.some(participant => bindsAccount(target, participant))
  return without(kustomizations, inputs).some(hasBinding) ? inputs : []
}
