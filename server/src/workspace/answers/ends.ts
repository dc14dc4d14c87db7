/** Says where the account or the pods of a query are in a row. */

import type { Participant } from '../../analyzers/contract/reads.ts'
import { ANYWHERE } from '../target-selection/contents.ts'
import { findMatches } from '../target-selection/participants.ts'
import { listPods } from '../target-selection/policies.ts'
import { isAccountOrPods } from '../target-selection/query.ts'
import type { Target } from '../targets/target.ts'
import { isAboutConnections, type SnapshotQuery } from './context.ts'

export const listEndsIn = (target: Target, participants: readonly Participant[]): Participant[] =>
  participants.filter(end => isAccountOrPods(end) && findMatches(end, target).length > 0)

export function listEndNamespaces(targets: readonly Target[], participants: readonly Participant[]): string[] {
  const namespaces = participants
    .filter(isAccountOrPods)
    .flatMap(end => end.namespace ?? targets.flatMap(target => findMatches(end, target)).map(pods => pods.namespace))
  return [...new Set(namespaces)].filter(namespace => namespace !== ANYWHERE)
}

/** Returns the ends of a request. Every workload of a row can be an end in a list of connections, and those in its scope come first. */
export function listEnds<T>(query: SnapshotQuery<T>, targets: readonly Target[]): readonly Participant[] {
  if (query.type !== 'list' || !isAboutConnections(query)) return query.participants
  const workloads = listPods(targets).map(({ type, name, namespace }) => ({
    type,
    name,
    namespace: namespace || undefined,
  }))
  return [...query.participants, ...workloads]
}
