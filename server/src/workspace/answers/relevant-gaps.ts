/** Finds the gaps (sources that could not be read) that can change an answer. */

import type { AnalyzerId } from '../../analyzers/contract/explanation.ts'
import { type GapQuestion, isNamedParticipant, type Participant } from '../../analyzers/contract/reads.ts'
import type { ConnectionOutcome } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { canScopeHold, type Gap, IN_ALL_NAMESPACES, mayAddObjects, scopeOfDestination } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { ANY_NAMESPACE } from '../../request/model/normalize.ts'
import { listDeclaredParticipants } from '../snapshot/declared-participants.ts'
import { READS } from '../target-selection/contents.ts'
import { findMatches, targetsContaining } from '../target-selection/participants.ts'
import { listAliasDestinations } from '../target-selection/policies.ts'
import { readObjectName } from '../targets/resource.ts'
import type { Target } from '../targets/target.ts'

export interface QueryWithOutcome {
  analyzer: AnalyzerId
  participants: readonly Participant[]
  /** Absent for a list. */
  request?: Request | undefined
  /** The outcome of the connection if gaps are ignored. */
  connection?: ConnectionOutcome | undefined
}

/**
 * Finds the unreadable sources (gaps) that can change an answer. `kinds` lists the kinds that the query reads. By
 * default, the gaps that are assumed to be empty do not count.
 */
export function findRelevantGaps(
  targets: readonly Target[],
  kinds: readonly string[],
  query: QueryWithOutcome,
  counts = mayAddObjects,
): Gap[] {
  const { analyzer, participants } = query
  if (targets.every(({ gaps }) => gaps.length === 0)) return []
  const candidates = resolveGapScopes(targets, participants).filter(
    gap => counts(gap) && canScopeHold(gap.scope, { kinds }),
  )
  const question: GapQuestion = {
    ...query,
    namespacesOf: participant =>
      [participant, ...listAliasDestinations([participant], targets)].flatMap(each =>
        listPossibleNamespaces(each, targets),
      ),
    listPodNamespaces: () =>
      targets
        .flatMap(listDeclaredParticipants)
        .flatMap(({ type, namespace }) => (type === 'pods' && namespace !== '' ? namespace : [])),
  }
  return [...(READS[analyzer]?.findDecidingGaps(candidates, question) ?? candidates)]
}

/** Finds the gaps that may have an account or workload which no target defines. `kinds` are those that can define it. */
export function findGapsWithParticipant(
  targets: readonly Target[],
  kinds: readonly string[],
  participant: Participant,
): Gap[] {
  const namespaces = [participant.namespace ?? '']
  return resolveGapScopes(targets, [participant]).filter(
    gap => mayAddObjects(gap) && canScopeHold(gap.scope, { kinds, namespaces }),
  )
}

/**
 * Guesses whether an object with unknown values can affect the query: it is in one of the query's namespaces, or it is
 * cluster-scoped and its text contains a participant's name.
 */
export function mayAffectParticipants(
  object: KubernetesObject,
  targets: readonly Target[],
  query: QueryWithOutcome,
): boolean {
  const { participants, request } = query
  const namespace = readObjectName(object)[object.kind === 'Namespace' ? 'name' : 'namespace']
  if (participants.length === 0) return true
  if (namespace === '') return participants.some(({ name }) => name && object.document.text.includes(name))
  if (request && 'verb' in request) return [namespace, ANY_NAMESPACE].includes(request.namespace ?? '')
  const namespaces = participants.flatMap(participant => listPossibleNamespaces(participant, targets))
  return canScopeHold(scopeOfDestination(namespace), { namespaces })
}

/** Lists the namespaces that a participant can be in. "" means any namespace. */
function listPossibleNamespaces(participant: Participant, targets: readonly Target[]): string[] {
  if (participant.namespace) return [participant.namespace]
  const namespaces = targets.flatMap(target => findMatches(participant, target)).map(({ namespace }) => namespace)
  return namespaces.length > 0 ? namespaces : ['']
}

/**
 * Returns the targets' unreadable sources (gaps), guessing the namespaces of those that specify none. If a service
 * account or pod of the query is defined nowhere, any such gap may hold it, so they cover all namespaces. Otherwise a
 * gap keeps the namespaces of nearby objects, or only counts if its target contains one of the participants.
 */
function resolveGapScopes(targets: readonly Target[], participants: readonly Participant[]): Gap[] {
  const targetsByParticipant = participants
    .filter(participant => participant.namespace || isNamedParticipant(participant))
    .map(participant => targetsContaining(participant, targets))
  const areParticipantsKnown = targetsByParticipant.length > 0 && targetsByParticipant.every(({ length }) => length > 0)
  const inAllNamespaces = (gap: Gap): Gap => ({ ...gap, scope: { ...gap.scope, ...IN_ALL_NAMESPACES } })
  return targets.flatMap(target =>
    target.gaps.flatMap(gap => {
      const { type } = gap.scope.namespaces
      if (type === 'destination' || type === 'all') return gap
      if (!areParticipantsKnown) return inAllNamespaces(gap)
      if (type === 'nearby') return gap
      return targetsByParticipant.some(participantTargets => participantTargets.includes(target))
        ? inAllNamespaces(gap)
        : []
    }),
  )
}
