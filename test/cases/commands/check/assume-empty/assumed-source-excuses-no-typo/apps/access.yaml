apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: pod-reader, namespace: yard}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ada, namespace: yard}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pod-raeder}
subjects: [{kind: User, name: ada}]
