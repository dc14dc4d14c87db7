apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    home: shop
  name: web
  namespace: shop
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: shop
rules:
- apiGroups:
  - ""
  resourceNames:
  - chart
  - file
  - file
  - file
  resources:
  - pods
  verbs:
  - get
