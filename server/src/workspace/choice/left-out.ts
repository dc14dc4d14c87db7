/**
 * What the five steps have left out, although an answer would read it. Each step can guess wrong, so an answer says what
 * these deployments would change.
 */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { canScopeHold } from '../../cluster/gap.ts'
import { type Deployment, isEntryPoint } from '../deployment.ts'
import { createDefinitionLister, createRepetitionTest, type DeploymentGroup } from './conflicts.ts'
import { listPolicyKinds } from './contents.ts'
import { groupDeployments } from './group.ts'
import { bindsAccount, hasAnySubject, hasSubject, mayHaveSubject, type Query } from './query.ts'
import type { Ranking } from './rank.ts'
import { createReadTest, createRelevanceTest, readsAllObjects } from './relevance.ts'
import { listDeclaredSubjects } from './subjects.ts'

export interface LeftOut {
  deployment: Deployment
  /** It has a subject and conflicts with the cluster that was asked, so it can only be applied in its place. */
  isCopy: boolean
  /** The deployments of the cluster in which it is applied. */
  group(): Task<DeploymentGroup>
}

export interface LeftOutSearch {
  /** The listed deployments that are in no cluster that was asked. */
  unasked: readonly Deployment[]
  /** The cluster that they are compared with. */
  shown: DeploymentGroup
  ranking: Ranking
  query: Query
}

/** The deployments that were not asked and that have, or may have, something that the answer reads. */
export function findLeftOut(search: LeftOutSearch): LeftOut[] {
  const { unasked, shown, query } = search
  if (unasked.length === 0) return []
  const isRead = createReadTest([...shown, ...unasked], query)
  const isRelevant = createRelevanceTest(query, isRead)
  const hasConflict = createRepetitionTest(shown, createDefinitionLister(isRead))
  const repeatsAnyObject = createRepetitionTest(shown)
  const mayHaveAny = (deployment: Deployment) => query.subjects.some(subject => mayHaveSubject(deployment, subject))
  return unasked
    .filter(deployment => isRelevant(deployment) || (isEntryPoint(deployment) && mayHaveAny(deployment)))
    .map(deployment => {
      const hasAny = hasAnySubject(deployment, query)
      const isCopy = hasAny && repeatsAnyObject(deployment)
      // The same program in another namespace has roles of the same names, but nobody means to replace them.
      const isOtherInstallation = !hasAny && hasConflict(deployment) && hasOwnSubjects(deployment)
      const joined = isOtherInstallation ? [...shown, deployment] : [deployment, ...shown]
      return {
        deployment,
        isCopy,
        *group() {
          const alone = isCopy ? yield* groupAlone(deployment, search) : undefined
          return alone && hasSameSubjects(alone, shown, query) ? alone : joined
        },
      }
    })
}

const hasOwnSubjects = (deployment: Deployment): boolean => listDeclaredSubjects(deployment).length > 0

/** The cluster that would be asked if this deployment had won. */
function* groupAlone(deployment: Deployment, { ranking, query }: LeftOutSearch): Task<DeploymentGroup> {
  const asWinner = { ...ranking, winners: [deployment], required: [deployment], joinedEntryPoints: [] }
  return (yield* groupDeployments(asWinner, query)).groups[0] ?? [deployment]
}

/** Whether `group` passes the test for each subject for which `shown` does. */
function hasSameSubjects(group: DeploymentGroup, shown: DeploymentGroup, query: Query, has = hasSubject): boolean {
  return query.subjects.every(
    subject =>
      group.some(deployment => has(deployment, subject)) || !shown.some(deployment => has(deployment, subject)),
  )
}

/**
 * The clusters that can be the running one if the chosen ones allow what was denied, such as that of a stale
 * install.yaml. Flux and Argo CD keep their cluster up to date, so no copy replaces an entry point. Neither does a
 * deployment whose denial would only come from what it lacks: a binding for the account, or the objects of a gap.
 */
export function* findFallbackGroups(search: LeftOutSearch): Task<DeploymentGroup[]> {
  const { shown, query } = search
  if (readsAllObjects(query)) return []
  const kinds = listPolicyKinds(query.analyzer)
  const candidates = findLeftOut(search)
    .filter(({ isCopy }) => !(isCopy && shown.some(isEntryPoint)))
    .filter(({ deployment }) => !deployment.gaps.some(({ scope }) => canScopeHold(scope, { kinds })))
    .slice(0, INPUT_LIMITS.alternatives)
  const groups = yield* mapTask(candidates, ({ group }) => group())
  return groups.filter(group => hasSameSubjects(group, shown, query, bindsAccount))
}
