apiVersion: v1
kind: ServiceAccount
metadata:
  name: kiln
  namespace: pottery
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kiln
rules:
  - apiGroups: ["core"]
    resources: [configmaps]
    verbs: [get, list, watch, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kiln
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kiln
subjects:
  - kind: ServiceAccount
    name: kiln
    namespace: pottery
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kiln
  namespace: pottery
spec:
  selector:
    matchLabels:
      app: kiln
  template:
    metadata:
      labels:
        app: kiln
    spec:
      serviceAccountName: kiln
      containers:
        - name: main
          image: registry.example/kiln:1
