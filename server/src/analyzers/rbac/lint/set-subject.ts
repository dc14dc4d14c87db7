import { serviceAccountOf } from '../../../kubernetes/identities.ts'
import type { Change, FixPlan } from '../../../yaml/change.ts'
import { hasHole } from '../../../yaml/placeholder.ts'
import { type IdentityList, identityMistake, type Meant } from '../../access-lists/identities.ts'
import type { Subject } from '../model.ts'
import { RBAC_GROUP } from '../names.ts'

/** The intended subject. */
export interface IntendedSubject {
  kind: 'User' | 'Group' | 'ServiceAccount'
  name: string
  namespace?: string
}

export function principalOf({ list, name }: Meant): IntendedSubject {
  if (list === 'userGroups') return { kind: 'Group', name }
  const account = serviceAccountOf(name)
  return account ? { kind: 'ServiceAccount', ...account } : { kind: 'User', name }
}

/** The list of an audit rule that would have the subject; undefined for service accounts, which have short names. */
export const identityList = ({ kind }: Subject): IdentityList | undefined =>
  kind === 'User' ? 'users' : kind === 'Group' ? 'userGroups' : undefined

/** The intended subject if the name is of another kind: a group listed as a user, or a user listed as a group. */
export function otherKind(subject: Subject): IntendedSubject | undefined {
  const list = identityList(subject)
  const mistake = list && identityMistake(list, subject.name)
  const isOther = mistake?.why === 'group-in-users' || mistake?.why === 'user-in-groups'
  return isOther ? principalOf(mistake.meant) : undefined
}

/** A name like "dev-*". Patterns for service accounts have their own message, with the group to use. */
export const isLiteralWildcard = (subject: Subject): boolean =>
  identityList(subject) !== undefined &&
  subject.name.includes('*') &&
  !subject.name.startsWith('system:serviceaccount') &&
  isCertainSubject(subject)

/** Changes a subject into another one. */
export function setSubject({ path, name, namespace, apiGroup, kind }: Subject, meant: IntendedSubject): FixPlan {
  const changes: Change[] = []
  if (meant.kind !== kind) changes.push({ op: 'set', path: [...path, 'kind'], value: meant.kind })
  if (meant.name !== name) changes.push({ op: 'set', path: [...path, 'name'], value: meant.name })
  if (meant.namespace === undefined) {
    if (namespace !== '') changes.push({ op: 'remove', path: [...path, 'namespace'] })
  } else if (namespace === '') changes.push({ op: 'insert', path, key: 'namespace', value: meant.namespace })
  else if (namespace !== meant.namespace)
    changes.push({ op: 'set', path: [...path, 'namespace'], value: meant.namespace })
  if (meant.kind === 'ServiceAccount' && apiGroup !== '') changes.push({ op: 'remove', path: [...path, 'apiGroup'] })
  if (meant.kind !== 'ServiceAccount' && apiGroup !== '' && apiGroup !== RBAC_GROUP)
    changes.push({ op: 'set', path: [...path, 'apiGroup'], value: RBAC_GROUP })
  const place = meant.namespace === undefined ? '' : `${meant.namespace}/`
  return { title: `Change to ${meant.kind} ${place}${meant.name}`, preferred: true, changes }
}

/** Whether a subject is not partly written by a template. */
export const isCertainSubject = ({ partial, name, kind }: Subject): boolean => !partial && !hasHole(name + kind)
