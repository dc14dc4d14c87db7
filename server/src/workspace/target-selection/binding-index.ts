/** Indexes the bindings of a target by subject, so that a query does not read thousands that are for other users. */

import type { Participant } from '../../analyzers/contract/reads.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { isBindingObject, readDeclaredParticipants } from '../snapshot/declared-participants.ts'
import { appliedObjects, type Target } from '../targets/target.ts'
import { listParticipantGroups } from './participants.ts'
import type { Query } from './query.ts'

/** The key of a subject that can stand for several users. */
const INEXACT = ''

function toSubjectKey({ type, name = '', namespace = '' }: Pick<Participant, 'type' | 'name' | 'namespace'>): string {
  if (hasPlaceholder(name + namespace) || (type === 'account' && namespace === '')) return INEXACT
  return JSON.stringify([type, name, type === 'account' ? namespace : ''])
}

const listBindings = memoizeByObject((target: Target) => appliedObjects(target).filter(isBindingObject))

const indexBindings = memoizeByObject((target: Target) =>
  Map.groupBy(
    listBindings(target).flatMap(binding =>
      binding.memo(readDeclaredParticipants).map(subject => ({ binding, key: toSubjectKey(subject) })),
    ),
    ({ key }) => key,
  ),
)

/** Creates a function that lists a superset of the bindings of a target that can apply to the query's user. */
export function createBindingLookup({ participants, request }: Query): (target: Target) => readonly KubernetesObject[] {
  const groups = listParticipantGroups(participants, request).map((name): Participant => ({ type: 'group', name }))
  const keys = [...participants, ...groups].map(toSubjectKey)
  const hasUnknownGroups = request !== undefined && 'verb' in request && request.hasUnknownGroups === true
  if (hasUnknownGroups || keys.includes(INEXACT)) return listBindings
  const wantedKeys = [INEXACT, ...keys]
  return target => {
    const index = indexBindings(target)
    return [...new Set(wantedKeys.flatMap(key => index.get(key) ?? []).map(({ binding }) => binding))]
  }
}
