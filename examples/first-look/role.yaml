apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: baker
  namespace: bakery
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: baker
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: maria
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: inspector
  namespace: bakery
rules:
  - apiGroups: [""]
    resources: [deployments]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: baker
  namespace: bakery
rules:
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get]
