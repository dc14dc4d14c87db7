apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: x}
rules:
  - {apiGroups: [""], resources: [nodes/proxy], verbs: ["get"]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: x}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: x}
subjects: [{kind: ServiceAccount, name: tool, namespace: lab}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: tool, namespace: lab}
