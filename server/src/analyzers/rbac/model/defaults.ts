import type { AnyBinding, RbacObject, RoleRef, Subject } from './model.ts'
import { RBAC_GROUP } from './names.ts'

/** The group of the role (pkg/apis/rbac/v1/defaults.go). */
export const apiGroupOfRoleRef = ({ apiGroup }: RoleRef): string => apiGroup || RBAC_GROUP

/** The group of a subject: the core group for service accounts, the RBAC group for users and groups. */
export const apiGroupOfSubject = ({ kind, apiGroup }: Subject): string =>
  apiGroup !== '' || (kind !== 'User' && kind !== 'Group') ? apiGroup : RBAC_GROUP

/** "" for cluster-scoped objects; "default" if neither the file nor the command sets a namespace. */
export const namespaceOfRbacObject = ({ kind, metadata }: RbacObject): string =>
  kind === 'ClusterRole' || kind === 'ClusterRoleBinding' ? '' : metadata.namespace || 'default'

/**
 * The user name of a service account in requests. In a RoleBinding the account's namespace can be left out: the default
 * is the binding's own. undefined in a ClusterRoleBinding without a namespace, where the subject matches no one.
 */
export function userOfAccountSubject(subject: Subject, binding: AnyBinding): string | undefined {
  const namespace = subject.namespace || namespaceOfRbacObject(binding)
  return namespace === '' ? undefined : `system:serviceaccount:${namespace}:${subject.name}`
}
