apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: debug
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: debug
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: debug}
subjects:
  - {kind: ServiceAccount, name: web, namespace: shop}
