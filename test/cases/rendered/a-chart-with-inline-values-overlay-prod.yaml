apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    home: default
  name: web
  namespace: default
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: shop
rules:
- apiGroups:
  - ""
  resourceNames:
  - inline
  - chart
  - chart
  - chart
  resources:
  - pods
  verbs:
  - get
