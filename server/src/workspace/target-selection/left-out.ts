/**
 * What the five steps have left out, although an answer would read it. Each step can guess wrong, so an answer says what
 * these targets would change.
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
  /** It has a participant and conflicts with the cluster that was asked, so it can only be applied in its place. */
  isCopy: boolean
  /** The targets of the cluster in which it is applied. */
  group(): Task<TargetGroup>
}

export interface LeftOutSearch {
  /** The listed targets that are in no cluster that was asked. */
  unasked: readonly Target[]
  /** The cluster that they are compared with. */
  shown: TargetGroup
  ranking: Ranking
  query: Query
}

/** The targets that were not asked and that have, or may have, something that the answer reads. */
export function findLeftOut(search: LeftOutSearch): LeftOut[] {
  const { unasked, shown, query } = search
  if (unasked.length === 0) return []
  const isRead = createReadTest([...shown, ...unasked], query)
  const isRelevant = createRelevanceTest(query, isRead)
  const hasConflict = createRepetitionTest(shown, createDefinitionLister(isRead))
  const repeatsAnyObject = createRepetitionTest(shown)
  const mayHaveAny = (target: Target) => query.participants.some(participant => mayHaveParticipant(target, participant))
  return unasked
    .filter(target => isRelevant(target) || (isEntryPoint(target) && mayHaveAny(target)))
    .map(target => {
      const hasAny = hasAnyParticipant(target, query)
      const isCopy = hasAny && repeatsAnyObject(target)
      // The same program in another namespace has roles of the same names, but nobody means to replace them.
      const isOtherInstallation = !hasAny && hasConflict(target) && hasOwnParticipants(target)
      const joined = isOtherInstallation ? [...shown, target] : [target, ...shown]
      return {
        target,
        isCopy,
        *group() {
          const alone = isCopy ? yield* groupAlone(target, search) : undefined
          return alone && hasSameParticipants(alone, shown, query) ? alone : joined
        },
      }
    })
}

const hasOwnParticipants = (target: Target): boolean => listDeclaredParticipants(target).length > 0

/** The cluster that would be asked if this target had won. */
function* groupAlone(target: Target, { ranking, query }: LeftOutSearch): Task<TargetGroup> {
  const asWinner = { ...ranking, winners: [target], required: [target], joinedEntryPoints: [] }
  return (yield* groupTargets(asWinner, query)).groups[0] ?? [target]
}

/** Whether `group` passes the test for each participant for which `shown` does. */
function hasSameParticipants(group: TargetGroup, shown: TargetGroup, query: Query, has = hasParticipant): boolean {
  return query.participants.every(
    participant => group.some(target => has(target, participant)) || !shown.some(target => has(target, participant)),
  )
}

/**
 * The clusters that can be the running one if the chosen ones allow what was denied, such as that of a stale
 * install.yaml. Flux and Argo CD keep their cluster up to date, so no copy replaces an entry point. Neither does a
 * target whose denial would only come from what it lacks: a binding for the account, or the objects of a gap.
 */
export function* findFallbackGroups(search: LeftOutSearch): Task<TargetGroup[]> {
  const { shown, query } = search
  if (readsAllObjects(query)) return []
  const kinds = listPolicyKinds(query.analyzer)
  const candidates = findLeftOut(search)
    .filter(({ isCopy }) => !(isCopy && shown.some(isEntryPoint)))
    .filter(({ target }) => !target.gaps.some(({ scope }) => canScopeHold(scope, { kinds })))
    .slice(0, INPUT_LIMITS.alternatives)
  const groups = yield* mapTask(candidates, ({ group }) => group())
  return groups.filter(group => hasSameParticipants(group, shown, query, bindsAccount))
}
