apiVersion: v1
kind: ServiceAccount
metadata: {name: taster, namespace: cider}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: taster, namespace: cider}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
  - {kind: ServiceAccount, name: tastr, namespace: cider}
