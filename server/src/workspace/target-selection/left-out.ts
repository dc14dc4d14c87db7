/**
 * Finds the targets that target selection omitted although they have objects that the query reads. Each step can guess
 * wrong, so the answer notes how these targets would change the verdict.
 */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { canScopeHold } from '../../cluster/gap.ts'
import { isEntryPoint, type Target } from '../target.ts'
import { createDefinitionLister, createRepetitionTest, type TargetGroup } from './conflicts.ts'
import { listPolicyKinds } from './contents.ts'
import { groupTargets } from './group.ts'
import { listDeclaredParticipants } from './participants.ts'
import { bindsAccount, hasAnyParticipant, hasParticipant, mayHaveParticipant, type Query } from './query.ts'
import type { Ranking } from './rank.ts'
import { createReadTest, createRelevanceTest, readsAllObjects } from './relevance.ts'

export interface LeftOut {
  target: Target
  /**
   * True if the target has a participant and duplicates objects of the shown cluster, so it is a replacement rather
   * than an addition.
   */
  isCopy: boolean
  /** Returns the targets of a hypothetical cluster that includes this target. */
  group(): Task<TargetGroup>
}

export interface LeftOutSearch {
  /** The listed targets that are in no evaluated cluster. */
  unasked: readonly Target[]
  /** The cluster whose answer is shown. */
  shown: TargetGroup
  ranking: Ranking
  query: Query
}

/**
 * Finds the unevaluated charts, overlays and folders that could change the answer, because they may define a user, pod
 * or policy that the query reads. Each comes with a hypothetical cluster (`group`): a copy, such as a generated
 * install.yaml, replaces the shown targets if it can, and anything else joins them.
 */
export function findLeftOut(search: LeftOutSearch): LeftOut[] {
  const { unasked: unevaluatedTargets, shown: shownTargets, query } = search
  if (unevaluatedTargets.length === 0) return []
  const isRead = createReadTest([...shownTargets, ...unevaluatedTargets], query)
  const isRelevant = createRelevanceTest(query, isRead)
  const hasConflict = createRepetitionTest(shownTargets, createDefinitionLister(isRead))
  const repeatsAnyObject = createRepetitionTest(shownTargets)
  const mayHaveQueryParticipant = (target: Target) =>
    query.participants.some(participant => mayHaveParticipant(target, participant))
  return unevaluatedTargets
    .filter(target => isRelevant(target) || (isEntryPoint(target) && mayHaveQueryParticipant(target)))
    .map(target => {
      const hasQueryParticipant = hasAnyParticipant(target, query)
      const isCopy = hasQueryParticipant && repeatsAnyObject(target)
      // The same application in another namespace has roles with the same names. Put it last, so that it does not
      // replace the shown cluster's roles.
      const isOtherInstallation = !hasQueryParticipant && hasConflict(target) && hasOwnParticipants(target)
      const combinedGroup = isOtherInstallation ? [...shownTargets, target] : [target, ...shownTargets]
      return {
        target,
        isCopy,
        *group() {
          const replacementGroup = isCopy ? yield* groupAlone(target, search) : undefined
          return replacementGroup && hasSameParticipants(replacementGroup, shownTargets, query)
            ? replacementGroup
            : combinedGroup
        },
      }
    })
}

const hasOwnParticipants = (target: Target): boolean => listDeclaredParticipants(target).length > 0

/** Returns the group that would be evaluated if this target had won the ranking. */
function* groupAlone(target: Target, { ranking, query }: LeftOutSearch): Task<TargetGroup> {
  const asWinner = { ...ranking, winners: [target], required: [target], joinedEntryPoints: [] }
  return (yield* groupTargets(asWinner, query)).groups[0] ?? [target]
}

/** Checks whether `group` has every participant that `shown` has, according to the predicate `has`. */
function hasSameParticipants(group: TargetGroup, shown: TargetGroup, query: Query, has = hasParticipant): boolean {
  return query.participants.every(
    participant => group.some(target => has(target, participant)) || !shown.some(target => has(target, participant)),
  )
}

/**
 * Finds groups that may explain an observed denial that the selected clusters allow, such as a stale install.yaml. A
 * copy never replaces an entry point, because Flux and Argo CD keep their cluster in sync. Candidates are also skipped
 * if they could deny only because they are incomplete: they lack the account's binding, or have a gap.
 */
export function* findFallbackGroups(search: LeftOutSearch): Task<TargetGroup[]> {
  const { shown: shownTargets, query } = search
  if (readsAllObjects(query)) return []
  const kinds = listPolicyKinds(query.analyzer)
  const candidates = findLeftOut(search)
    .filter(({ isCopy }) => !(isCopy && shownTargets.some(isEntryPoint)))
    .filter(({ target }) => !target.gaps.some(({ scope }) => canScopeHold(scope, { kinds })))
    .slice(0, INPUT_LIMITS.alternatives)
  const groups = yield* mapTask(candidates, ({ group }) => group())
  return groups.filter(group => hasSameParticipants(group, shownTargets, query, bindsAccount))
}
