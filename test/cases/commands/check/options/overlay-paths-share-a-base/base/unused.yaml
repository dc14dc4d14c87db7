apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: unused
rules:
  - apiGroups: [""]
    resources: [deployments]
    verbs: [get]
