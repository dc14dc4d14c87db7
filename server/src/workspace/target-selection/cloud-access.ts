/** Decides which targets share a cluster with the IAM roles and users that EKS lets in. */

import type { Participant } from '../../analyzers/contract/reads.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import type { CloudIdentity } from '../../cluster/cloud-identities.ts'
import { isNameOfIdentity, mayBeNameOfIdentity } from '../../cluster/cloud-identities.ts'
import { hasCloudAccess, listCloudIdentities } from '../snapshot/cluster.ts'
import type { ListDefinitions } from '../targets/conflicts.ts'
import { createJoiner } from '../targets/conflicts.ts'
import type { TargetGroup } from '../targets/group.ts'
import type { Target } from '../targets/target.ts'
import { appliedObjects, isEntryPoint, isTestData } from '../targets/target.ts'
import type { Query } from './query.ts'

export const listCloudObjects = memoizeByObject((target: Target) => appliedObjects(target).filter(hasCloudAccess))

/** Whether a query is about people. A list of holders is, and a request of a service account is not. */
export const isAboutPeople = ({ analyzer, participants }: Query): boolean =>
  analyzer === 'rbac' && !participants.some(({ type }) => type === 'account')

/**
 * Returns the targets whose identities join every row: the only installer with such identities, and the only aws-auth outside of
 * an entry point. If there are several, the files have several clusters, and do not say which manifests go into which.
 */
export function findSoleCloudTargets(targets: readonly Target[]): Target[] {
  const withAccess = targets.filter(target => listCloudObjects(target).length > 0 && !isTestData(target))
  return [...Map.groupBy(withAccess, ({ plan }) => plan === undefined).values()].flatMap(([target, ...others]) =>
    others.length === 0 && !isEntryPoint(target) ? target : [],
  )
}

/** Adds the groups and names that the query's users have in these targets. */
export function withCloudParticipants(query: Query, targets: readonly Target[]): Query {
  const users = query.participants.flatMap(({ type, name }) => (type === 'user' && name) || [])
  const identities = (users.length > 0 ? targets : [])
    .flatMap(listCloudObjects)
    .flatMap(listCloudIdentities)
    .filter(identity => users.some(user => isNameOfIdentity(user, identity) || mayBeNameOfIdentity(user, identity)))
  return identities.length > 0
    ? { ...query, participants: [...query.participants, ...identities.flatMap(listBindableNames)] }
    : query
}

/** The subjects by which a binding can mean an identity. */
export const listBindableNames = ({ principal, username, groups }: CloudIdentity): Participant[] => [
  ...[principal, username].filter(Boolean).map((name): Participant => ({ type: 'user', name })),
  ...groups.map(({ name }): Participant => ({ type: 'group', name })),
]

/** Adds these targets to each group that they fit into. They are then no group by themselves. */
export function* joinToEach(
  groups: readonly TargetGroup[],
  added: readonly Target[],
  definitionsOf: ListDefinitions,
): Task<TargetGroup[]> {
  const targets = [...new Set([...groups.flat(), ...added])]
  const join = yield* createJoiner(targets, definitionsOf)
  const joined = groups.map(group => [...new Set([...group, ...join([...group, ...added])])])
  const isBare = (group: TargetGroup) => group.every(target => added.includes(target))
  const isPart = (group: TargetGroup) =>
    isBare(group) && joined.some(whole => !isBare(whole) && group.every(target => whole.includes(target)))
  return distinctBy(
    joined.filter(group => !isPart(group)),
    group =>
      group
        .map(target => targets.indexOf(target))
        .sort()
        .join(),
  )
}
