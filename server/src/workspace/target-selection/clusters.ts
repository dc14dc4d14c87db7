/**
 * Decides which targets a question is about. A repository has more than one cluster runs: overlays for each stage,
 * examples, tests and old releases. `explain`, `allow`, `permissions`, `reach` and the editor run five steps. `check` and `diff` have
 * no query, and only share the grouping.
 *
 * The question `list secrets --as shop/web` in this repository goes as follows:
 *
 *     overlays/dev, overlays/prod   kustomizations that both have the account shop/web
 *     e2e/old-release.yaml          a plain file with the same account
 *     platform/roles                plain files with the ClusterRole that the account is bound to
 *     examples/flux                 an entry point of Flux with nothing in the namespace shop
 *
 * 1. List: all five are targets.
 * 2. Choose: the overlays and e2e/old-release.yaml have the account.
 * 3. Rank: the plain file repeats objects of the overlays, so it loses. It is a note if it answers differently.
 * 4. Group: the overlays define the same objects, so they are two clusters. platform/roles joins each of them.
 * 5. Compare: both clusters have the account, so both are asked. If they disagree, the answer is "depends".
 *
 * For `list secrets --as blog/web`, nothing is chosen, and there is no verdict. README.md lists where the steps guess.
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

/** The clusters to ask. They are alternatives. */
export interface TargetSelection {
  /** At least one. */
  clusters: readonly ChosenCluster[]
  /** No target is about the question. The only cluster then has all of them, to find similar names and gaps. */
  isEmpty: boolean
  /** False if there are more possible clusters than were tried. */
  isComplete: boolean
  /** The targets that the user has selected. */
  selected: readonly Target[]
  /** The enabled Flux and Argo CD entry points in the files. */
  entryPoints: readonly Target[]
  /** What is in none of the clusters, and could change the answer of this one. */
  leftOut(shown: ChosenCluster): LeftOut[]
  /** The clusters to ask if all of `clusters` allow a request that was denied. */
  fallbacks(): Task<ChosenCluster[]>
}

/** Runs the five steps that the top of this file describes. Each `yield` is a pause for the language server. */
export function* selectTargets(snapshot: Snapshot, asked: Query, options: ExplainOptions): Task<TargetSelection> {
  const listed = yield* listWithOpenFile(snapshot, asked, options)
  const query = withAddressesResolved(asked, listed.targets)
  const chosen = chooseTargets(listed, query)
  yield
  const ranking = rankTargets(listed, chosen, query)
  yield
  const { groups, isComplete } = yield* groupTargets(ranking, query)
  const compared = findGroupsToCompare(groups, query)
  yield

  const [first] = compared
  const enabled = listed.targets.filter(isEnabled)
  const searchNextTo = (shown: TargetGroup) => {
    const unasked = first ? without(listed.targets, [...shown, ...compared.flat()]) : []
    return { unasked, shown, ranking, query }
  }
  return {
    clusters: (first ? compared : [enabled]).map(group => joinGroup(snapshot, group)),
    isEmpty: first === undefined,
    isComplete,
    selected: listed.selected,
    entryPoints: enabled.filter(isEntryPoint),
    leftOut: shown => findLeftOut(searchNextTo(shown.targets)),
    *fallbacks() {
      if (!first || listed.selected.length > 0) return []
      return (yield* findFallbackGroups(searchNextTo(first))).map(group => joinGroup(snapshot, group))
    },
  }
}

/**
 * Runs step 1. The service account in a pasted error decides which files are meant, so the open file is ignored if its
 * target lacks that account and another target has it.
 */
function* listWithOpenFile(snapshot: Snapshot, query: Query, options: ExplainOptions): Task<ListedTargets> {
  const listed = yield* listTargetsFor(snapshot, query, options)
  const { openFile } = listed
  const isPasted = query.request && 'wasDenied' in query.request && query.request.wasDenied
  const account = query.participants.find(({ type }) => type === 'account')
  if (openFile === undefined || !isPasted || !account) return listed
  const hasAccount = (target: Target) => hasParticipant(target, account)
  if (listed.targets.some(target => target.files.has(openFile) && hasAccount(target))) return listed
  const withoutOpenFile = yield* listTargetsFor(snapshot, query, { ...options, openFile: undefined })
  return withoutOpenFile.targets.some(hasAccount) ? withoutOpenFile : listed
}

/** The cluster of a group, with the optional parts that step 1 has enabled. */
export const joinGroup = (snapshot: Snapshot, group: TargetGroup): ChosenCluster =>
  joinTargets(
    snapshot,
    group,
    group.flatMap(({ openParts = [] }) => openParts),
  )

/**
 * Keeps the groups that have most of what the question names. This is step 5. An overlay with both ends of a connection
 * is meant, and not one that lacks an end. Of those that have as many, the ones whose gaps may have the most stay.
 */
function findGroupsToCompare(groups: readonly TargetGroup[], query: Query): TargetGroup[] {
  const participants = query.participants.filter(isNamedParticipant)
  const countParticipants = (group: TargetGroup, has: ParticipantTest) =>
    participants.filter(participant => group.some(target => has(target, participant))).length
  const keepMost = (candidates: readonly TargetGroup[], has: ParticipantTest) => {
    const counts = candidates.map(group => countParticipants(group, has))
    const most = Math.max(...counts)
    return candidates.filter((_, i) => counts[i] === most)
  }
  const canHave: ParticipantTest = (target, participant) =>
    hasParticipant(target, participant) || mayHaveParticipant(target, participant)
  const best = keepMost(keepMost(groups, hasParticipant), canHave)
  // One that lacks the binding is still asked, because that can be the fault. But it is not shown or edited first.
  return best.sort((a, b) => countParticipants(b, bindsAccount) - countParticipants(a, bindsAccount))
}

type ParticipantTest = (target: Target, participant: Participant) => boolean
