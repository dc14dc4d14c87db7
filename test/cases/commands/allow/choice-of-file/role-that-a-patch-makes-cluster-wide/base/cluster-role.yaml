apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kiln-nodes
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
