apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: silo-editor
rules:
  - apiGroups: [mill.example.com]
    resources: [silos]
    verbs: [get, list, update]
