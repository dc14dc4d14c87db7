apiVersion: v1
kind: ServiceAccount
metadata: {name: kiln, namespace: shop}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: events, namespace: shop}
rules:
  - {apiGroups: [""], resources: [events], verbs: [create]}
