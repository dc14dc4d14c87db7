apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    home: prod
  name: web
  namespace: prod
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: release-name
rules:
- apiGroups:
  - ""
  resourceNames:
  - chart
  - chart
  - chart
  - chart
  resources:
  - pods
  verbs:
  - get
