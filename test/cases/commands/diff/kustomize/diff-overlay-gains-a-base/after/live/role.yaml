apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: other
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
