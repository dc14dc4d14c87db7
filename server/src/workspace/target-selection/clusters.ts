/**
 * Target selection decides which targets a query is evaluated against. A repository contains more than any single
 * cluster runs: overlays for each stage, examples, tests and old releases. `explain`, `allow`, `permissions`, `reach`
 * and the editor run five steps. `check` and `diff` have no query, and only share the grouping.
 *
 * For example, take the query `list secrets --as shop/web` in this repository:
 *
 *     overlays/dev, overlays/prod   kustomizations that both have the account shop/web
 *     e2e/old-release.yaml          a plain file with the same account
 *     platform/roles                plain files with the ClusterRole that the account is bound to
 *     examples/flux                 a Flux entry point with nothing in the namespace shop
 *
 * 1. List: all five are targets.
 * 2. Choose: the overlays and e2e/old-release.yaml have the account.
 * 3. Rank: the plain file duplicates objects of the overlays, so it loses. It gets a note if its verdict differs.
 * 4. Group: the overlays define the same objects, so they are two clusters. platform/roles joins each of them.
 * 5. Compare: both clusters have the account, so both are evaluated. If they disagree, the answer is "depends".
 *
 * For `list secrets --as blog/web`, no target is chosen, so there is no verdict. README.md lists the heuristics.
 */

import type { Participant } from '../../analyzers/reads.ts'
import { isNamedParticipant } from '../../analyzers/reads.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Task } from '../../base/task.ts'
import type { Snapshot } from '../snapshot.ts'
import { isEnabled, isEntryPoint, type Target } from '../target.ts'
import { chooseTargets } from './choose.ts'
import { type ChosenCluster, joinTargets } from './chosen-cluster.ts'
import type { TargetGroup } from './conflicts.ts'
import { groupTargets } from './group.ts'
import { findFallbackGroups, findLeftOut, type LeftOut } from './left-out.ts'
import { type ListedTargets, listTargetsFor } from './list.ts'
import { bindsAccount, hasParticipant, mayHaveParticipant, type Query, withAddressesResolved } from './query.ts'
import { rankTargets, without } from './rank.ts'

/** The result of target selection: the alternative clusters to evaluate. */
export interface TargetSelection {
  /** Never empty. */
  clusters: readonly ChosenCluster[]
  /**
   * True if no target is relevant to the query. `clusters` then has one cluster with all enabled targets, for finding
   * similar names and gaps.
   */
  isEmpty: boolean
  /** False if there are more possible clusters than were tried. */
  isComplete: boolean
  /** The targets that the user has selected. */
  selected: readonly Target[]
  /** The enabled Flux and Argo CD entry points in the files. */
  entryPoints: readonly Target[]
  /** Returns the targets that are in no selected cluster, but could change the answer of `shown`. */
  leftOut(shown: ChosenCluster): LeftOut[]
  /** Returns the clusters to try if all of `clusters` allow a request that is known to have been denied. */
  fallbacks(): Task<ChosenCluster[]>
}

/**
 * Decides which charts, overlays and folders a query is evaluated against, and groups them into alternative clusters,
 * such as dev and prod. The top of this file has an example. Each `yield` lets the language server handle other work.
 */
export function* selectTargets(
  snapshot: Snapshot,
  originalQuery: Query,
  options: ExplainOptions,
): Task<TargetSelection> {
  const candidates = yield* listWithOpenFile(snapshot, originalQuery, options)
  const query = withAddressesResolved(originalQuery, candidates.targets)
  const chosenTargets = chooseTargets(candidates, query)
  yield
  const ranking = rankTargets(candidates, chosenTargets, query)
  yield
  const { groups, isComplete } = yield* groupTargets(ranking, query)
  const groupsToCompare = findGroupsToCompare(groups, query)
  yield

  const [firstGroup] = groupsToCompare
  const enabledTargets = candidates.targets.filter(isEnabled)
  const createLeftOutSearch = (shown: TargetGroup) => {
    const unevaluatedTargets = firstGroup ? without(candidates.targets, [...shown, ...groupsToCompare.flat()]) : []
    return { unasked: unevaluatedTargets, shown, ranking, query }
  }
  return {
    clusters: (firstGroup ? groupsToCompare : [enabledTargets]).map(group => joinGroup(snapshot, group)),
    isEmpty: firstGroup === undefined,
    isComplete,
    selected: candidates.selected,
    entryPoints: enabledTargets.filter(isEntryPoint),
    leftOut: shown => findLeftOut(createLeftOutSearch(shown.targets)),
    *fallbacks() {
      if (!firstGroup || candidates.selected.length > 0) return []
      return (yield* findFallbackGroups(createLeftOutSearch(firstGroup))).map(group => joinGroup(snapshot, group))
    },
  }
}

/**
 * Lists the candidate charts, overlays and folders for a query. The service account in a pasted error decides which
 * files are meant, so the editor's open file is ignored if its target lacks that account and another target has it.
 */
function* listWithOpenFile(snapshot: Snapshot, query: Query, options: ExplainOptions): Task<ListedTargets> {
  const candidates = yield* listTargetsFor(snapshot, query, options)
  const { openFile } = candidates
  const isPastedError = query.request && 'wasDenied' in query.request && query.request.wasDenied
  const account = query.participants.find(({ type }) => type === 'account')
  if (openFile === undefined || !isPastedError || !account) return candidates
  const hasAccount = (target: Target) => hasParticipant(target, account)
  if (candidates.targets.some(target => target.files.has(openFile) && hasAccount(target))) return candidates
  const candidatesIgnoringOpenFile = yield* listTargetsFor(snapshot, query, { ...options, openFile: undefined })
  return candidatesIgnoringOpenFile.targets.some(hasAccount) ? candidatesIgnoringOpenFile : candidates
}

/** Builds the cluster for a group, with the optional parts that step 1 enabled. */
export const joinGroup = (snapshot: Snapshot, group: TargetGroup): ChosenCluster =>
  joinTargets(
    snapshot,
    group,
    group.flatMap(({ openParts = [] }) => openParts),
  )

/**
 * Keeps the candidate clusters that define the most of the query's users and pods. For example, an overlay with both
 * ends of a connection wins over an overlay with one end. Ties are broken by what unreadable sources may define.
 */
function findGroupsToCompare(groups: readonly TargetGroup[], query: Query): TargetGroup[] {
  const participants = query.participants.filter(isNamedParticipant)
  const countParticipants = (group: TargetGroup, has: ParticipantTest) =>
    participants.filter(participant => group.some(target => has(target, participant))).length
  const keepMost = (candidates: readonly TargetGroup[], has: ParticipantTest) => {
    const counts = candidates.map(group => countParticipants(group, has))
    const maxCount = Math.max(...counts)
    return candidates.filter((_, i) => counts[i] === maxCount)
  }
  const canHave: ParticipantTest = (target, participant) =>
    hasParticipant(target, participant) || mayHaveParticipant(target, participant)
  const bestGroups = keepMost(keepMost(groups, hasParticipant), canHave)
  // A group without a binding is still evaluated, because the missing binding can be the bug. Sort it last, so that it
  // is not shown or edited first.
  return bestGroups.sort((a, b) => countParticipants(b, bindsAccount) - countParticipants(a, bindsAccount))
}

type ParticipantTest = (target: Target, participant: Participant) => boolean
