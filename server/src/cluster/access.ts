import type { KubernetesObject } from '../objects/object.ts'
import type { Path } from '../yaml/path.ts'

/**
 * A simplified role or binding, for looking up a service account's roles. It is not used for authorization decisions.
 */
export type AccessObject = AccessRole | AccessBinding

export interface AccessRole {
  kind: 'Role' | 'ClusterRole'
  object: KubernetesObject
  name: string
  /** "" for a ClusterRole. */
  namespace: string
  rules: AccessRule[]
}

export interface AccessRule {
  path: Path
  apiGroups: string[]
  resources: string[]
  verbs: string[]
}

export interface AccessBinding {
  kind: 'RoleBinding' | 'ClusterRoleBinding'
  object: KubernetesObject
  name: string
  /** "" for a ClusterRoleBinding. */
  namespace: string
  role: { kind: string; name: string }
  /** "shop/web" */
  serviceAccounts: string[]
  users: string[]
}

/** The roles that a service account ("shop/web") is bound to. */
export function findRolesOfAccount(account: string, access: readonly AccessObject[]): AccessRole[] {
  const roles = access.filter(isAccessRole)
  return access
    .filter(isAccessBinding)
    .filter(({ serviceAccounts }) => serviceAccounts.includes(account))
    .flatMap(({ role, namespace }) =>
      roles.filter(
        ({ kind, name, namespace: roleNamespace }) =>
          kind === role.kind && name === role.name && (kind === 'ClusterRole' || roleNamespace === namespace),
      ),
    )
}

export const isAccessRole = (access: AccessObject): access is AccessRole => 'rules' in access
export const isAccessBinding = (access: AccessObject): access is AccessBinding => 'role' in access
