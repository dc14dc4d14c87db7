apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  namespace: tower
  name: ringer
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  namespace: tower
  name: ringer
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ringer
subjects:
  - kind: ServiceAccount
    name: ringer
    namespace: tower
