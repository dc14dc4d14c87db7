import { notSupportedError, requiredError } from '../../../kubernetes/field-error.ts'
import { dns1123SubdomainProblem, isPathSegmentName } from '../../../kubernetes/names.ts'
import { atEntry, atValue, type Path, type Place } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { apiGroupOfRoleRef, apiGroupOfSubject } from '../model/defaults.ts'
import type { AnyBinding, RoleRef, Subject } from '../model/model.ts'
import { RBAC_GROUP, SUBJECT_KINDS } from '../model/names.ts'
import type { RbacError } from './faults.ts'

/** ValidateRoleBinding and ValidateClusterRoleBinding in pkg/apis/rbac/validation/validation.go. */
export function validateBinding(binding: AnyBinding, old: AnyBinding | undefined): RbacError[] {
  return [
    ...roleErrors(binding),
    ...binding.subjects.flatMap((subject, i) => subjectErrors(subject, `subjects[${i}]`, binding.kind)),
    ...(old ? changeErrors(binding.roleRef, old.roleRef) : []),
  ]
}

const ROLE_KINDS: Readonly<Record<AnyBinding['kind'], readonly string[]>> = {
  RoleBinding: ['Role', 'ClusterRole'],
  ClusterRoleBinding: ['ClusterRole'],
}

/** The place of the value, or of its mapping if it is missing. */
const valueAt = (path: Path, key: string, value: string): Place =>
  value === '' ? atEntry(path) : atValue([...path, key])

function roleErrors({ roleRef, kind: binding }: AnyBinding): RbacError[] {
  const { kind, name, path, incomplete } = roleRef
  const kinds = ROLE_KINDS[binding]
  const group = apiGroupOfRoleRef(roleRef)
  const errors: RbacError[] = []
  if (group !== RBAC_GROUP && !hasPlaceholder(group)) {
    const error = notSupportedError('roleRef.apiGroup', atValue([...path, 'apiGroup']), group, [RBAC_GROUP])
    errors.push({ fault: 'role-group', roleRef, ...error })
  }
  if (!kinds.includes(kind) && !mayBeFilledIn(kind, incomplete)) {
    const error = notSupportedError('roleRef.kind', valueAt(path, 'kind', kind), kind, kinds)
    errors.push({ fault: 'role-kind', roleRef, kinds, binding, ...error })
  }
  if (name === '' && !incomplete) {
    errors.push({ fault: 'role-name-missing', roleRef, ...requiredError('roleRef.name', atEntry(path)) })
  } else if (name !== '' && !isPathSegmentName(name) && !hasPlaceholder(name)) {
    const at = atValue([...path, 'name'])
    errors.push({ fault: 'role-name-invalid', roleRef, type: 'Invalid', path: 'roleRef.name', at })
  }
  return errors
}

/** Whether a template fills it in, or it could not be read. */
const mayBeFilledIn = (text: string, incomplete: boolean): boolean =>
  hasPlaceholder(text) || (text === '' && incomplete)

function subjectErrors(subject: Subject, path: string, binding: AnyBinding['kind']): RbacError[] {
  const { kind, name, path: at, incomplete } = subject
  const errors: RbacError[] = []
  if (name === '' && !incomplete) {
    errors.push({ fault: 'subject-name-missing', subject, ...requiredError(`${path}.name`, atEntry(at)) })
  }
  if (kind === 'ServiceAccount') return [...errors, ...accountErrors(subject, path, binding)]
  if (kind === 'User' || kind === 'Group') return [...errors, ...groupErrors(subject, path, RBAC_GROUP)]
  if (mayBeFilledIn(kind, incomplete)) return errors
  const error = notSupportedError(`${path}.kind`, valueAt(at, 'kind', kind), kind, SUBJECT_KINDS)
  return [...errors, { fault: 'subject-kind', subject, ...error }]
}

function accountErrors(subject: Subject, path: string, binding: AnyBinding['kind']): RbacError[] {
  const { name, namespace, path: at, incomplete } = subject
  const errors: RbacError[] = []
  if (name !== '' && !hasPlaceholder(name) && dns1123SubdomainProblem(name).length > 0) {
    const error = { type: 'Invalid' as const, path: `${path}.name`, at: atValue([...at, 'name']) }
    errors.push({ fault: 'account-name-invalid', subject, ...error })
  }
  errors.push(...groupErrors(subject, path, ''))
  if (binding === 'ClusterRoleBinding' && namespace === '' && !incomplete) {
    errors.push({ fault: 'account-namespace-missing', subject, ...requiredError(`${path}.namespace`, atEntry(at)) })
  }
  return errors
}

function groupErrors(subject: Subject, path: string, wanted: string): RbacError[] {
  const group = apiGroupOfSubject(subject)
  if (group === wanted || hasPlaceholder(group)) return []
  const error = notSupportedError(`${path}.apiGroup`, atValue([...subject.path, 'apiGroup']), group, [wanted])
  return [{ fault: 'subject-group', subject, wanted, ...error }]
}

/** Both are compared after defaults are set. */
function changeErrors(now: RoleRef, before: RoleRef): RbacError[] {
  const isSame =
    now.kind === before.kind && now.name === before.name && apiGroupOfRoleRef(now) === apiGroupOfRoleRef(before)
  const isKnown = !now.incomplete && !before.incomplete && now.given
  if (isSame || !isKnown) return []
  return [{ fault: 'role-changed', before, type: 'Invalid', path: 'roleRef', at: atEntry(now.path) }]
}
