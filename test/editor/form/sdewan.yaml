apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: app-intent
  namespace: edge
  annotations:
    sdewan-bucket-type-permission: '{"mwan3rules": ["app-intent"]}'
rules:
  - apiGroups: [batch.sdewan.akraino.org]
    resources: [mwan3rules]
    verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: app-intent
  namespace: edge
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: app-intent
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: ines
