apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kiln
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
  - apiGroups: [""]
    resources: [services]
    verbs: [get]
