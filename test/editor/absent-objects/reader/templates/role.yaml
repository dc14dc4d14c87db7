apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "common.name" . }}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
