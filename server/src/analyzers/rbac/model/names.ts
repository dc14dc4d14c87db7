/** The name of the RBAC group in apiVersion, roleRef and subjects. */
export const RBAC_GROUP = 'rbac.authorization.k8s.io'

export const RBAC_KINDS = ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding'] as const

export const CLUSTER_SCOPED = ['ClusterRole', 'ClusterRoleBinding'] as const

/** The kinds of subjects with their descriptions. */
export const SUBJECT_WORDS: Readonly<Record<string, string>> = {
  User: 'A user, by the name that the authenticator assigns (case-sensitive).',
  Group: 'Everyone in a group, by the name that the authenticator assigns (case-sensitive).',
  ServiceAccount: 'A service account, by name and namespace.',
}

export const SUBJECT_KINDS: readonly string[] = ['ServiceAccount', 'User', 'Group']

/** The permissions that client-go's leader election needs. */
export const LEASE_RULE = {
  apiGroups: ['coordination.k8s.io'],
  resources: ['leases'],
  verbs: ['get', 'create', 'update'],
}
