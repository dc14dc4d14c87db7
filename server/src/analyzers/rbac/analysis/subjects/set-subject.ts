import { parseServiceAccountUser } from '../../../../kubernetes/identities.ts'
import type { Change, FixPlan } from '../../../../yaml/change.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { findIdentityMistake, type IdentityList, type Suggestion } from '../../../access-lists/identities.ts'
import type { Subject } from '../../model/model.ts'
import { RBAC_GROUP } from '../../model/names.ts'

/** The intended subject. */
interface IntendedSubject {
  kind: 'User' | 'Group' | 'ServiceAccount'
  name: string
  namespace?: string
}

export function subjectOfSuggestion({ list, name }: Suggestion): IntendedSubject {
  if (list === 'userGroups') return { kind: 'Group', name }
  const account = parseServiceAccountUser(name)
  return account ? { kind: 'ServiceAccount', ...account } : { kind: 'User', name }
}

/** The list of an audit rule that would have the subject; undefined for service accounts, which have short names. */
export function identityListOfSubject({ kind }: Subject): IdentityList | undefined {
  if (kind === 'User') return 'users'
  return kind === 'Group' ? 'userGroups' : undefined
}

/** The intended subject if the name is of another kind: a group listed as a user, or a user listed as a group. */
export function suggestOtherSubjectKind(subject: Subject): IntendedSubject | undefined {
  const list = identityListOfSubject(subject)
  const mistake = list && findIdentityMistake(list, subject.name)
  const isOther = mistake?.why === 'group-in-users' || mistake?.why === 'user-in-groups'
  return isOther ? subjectOfSuggestion(mistake.suggestion) : undefined
}

/** A name like "dev-*". Patterns for service accounts have their own message, with the group to use. */
export const isLiteralWildcard = (subject: Subject): boolean =>
  identityListOfSubject(subject) !== undefined &&
  subject.name.includes('*') &&
  !subject.name.startsWith('system:serviceaccount') &&
  isCertainSubject(subject)

/** Changes a subject into another one. */
export function changeSubjectFix(
  { path, name, namespace, apiGroup, kind }: Subject,
  suggestion: IntendedSubject,
): FixPlan {
  const changes: Change[] = []
  if (suggestion.kind !== kind) changes.push({ op: 'set', path: [...path, 'kind'], value: suggestion.kind })
  if (suggestion.name !== name) changes.push({ op: 'set', path: [...path, 'name'], value: suggestion.name })
  if (suggestion.namespace === undefined) {
    if (namespace !== '') changes.push({ op: 'remove', path: [...path, 'namespace'] })
  } else if (namespace === '') changes.push({ op: 'insert', path, key: 'namespace', value: suggestion.namespace })
  else if (namespace !== suggestion.namespace)
    changes.push({ op: 'set', path: [...path, 'namespace'], value: suggestion.namespace })
  if (suggestion.kind === 'ServiceAccount' && apiGroup !== '')
    changes.push({ op: 'remove', path: [...path, 'apiGroup'] })
  if (suggestion.kind !== 'ServiceAccount' && apiGroup !== '' && apiGroup !== RBAC_GROUP)
    changes.push({ op: 'set', path: [...path, 'apiGroup'], value: RBAC_GROUP })
  const place = suggestion.namespace === undefined ? '' : `${suggestion.namespace}/`
  return { title: `Change to ${suggestion.kind} ${place}${suggestion.name}`, preferred: true, changes }
}

/** Whether a subject is not partly written by a template. */
export const isCertainSubject = ({ incomplete, name, kind }: Subject): boolean =>
  !incomplete && !hasPlaceholder(name + kind)
