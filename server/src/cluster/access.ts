import type { KubernetesObject } from '../objects/object.ts'
import type { Path } from '../yaml/path.ts'

/** What a Role or ClusterRole allows, and who has it. For questions about a service account, not for authorization. */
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
