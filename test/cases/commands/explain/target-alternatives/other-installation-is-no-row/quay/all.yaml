apiVersion: v1
kind: ServiceAccount
metadata: {name: winch, namespace: quay}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: winch}
rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: winch}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: winch}
subjects: [{kind: ServiceAccount, name: winch, namespace: quay}]
