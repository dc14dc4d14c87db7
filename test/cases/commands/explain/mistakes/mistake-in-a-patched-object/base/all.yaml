apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: taster
  namespace: cider
  rules:
    - {apiGroups: [""], resources: [configmaps], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: taster, namespace: cider}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: taster}
subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: ines}
