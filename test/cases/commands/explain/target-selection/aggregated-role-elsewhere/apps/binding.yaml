apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: potter, namespace: clay }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: ServiceAccount, name: potter, namespace: clay }]
