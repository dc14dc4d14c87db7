apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: support}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [lsit]
