apiVersion: v1
kind: ServiceAccount
metadata: {name: kiln, namespace: shop}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kiln
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kiln}
subjects:
  - {kind: ServiceAccount, name: kiln, namespace: shop}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kiln-nodes
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kiln-nodes}
subjects:
  - {kind: ServiceAccount, name: kiln, namespace: shop}
