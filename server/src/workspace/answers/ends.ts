/** Says where the account or the pods of a query are in a row. */

import type { Participant } from '../../analyzers/contract/reads.ts'
import { ANYWHERE } from '../target-selection/contents.ts'
import { findMatches } from '../target-selection/participants.ts'
import { isAccountOrPods } from '../target-selection/query.ts'
import type { Target } from '../targets/target.ts'

export const listEndsIn = (target: Target, participants: readonly Participant[]): Participant[] =>
  participants.filter(end => isAccountOrPods(end) && findMatches(end, target).length > 0)

export function listEndNamespaces(targets: readonly Target[], participants: readonly Participant[]): string[] {
  const namespaces = participants
    .filter(isAccountOrPods)
    .flatMap(end => end.namespace ?? targets.flatMap(target => findMatches(end, target)).map(pods => pods.namespace))
  return [...new Set(namespaces)].filter(namespace => namespace !== ANYWHERE)
}
