apiVersion: v1
kind: ServiceAccount
metadata:
  name: kiln
  namespace: pottery
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kiln-work
rules:
  - apiGroups: [""]
    resources: [pods, services]
    verbs: [get, list, watch]
  - apiGroups: ["apps"]
    resources: [deployments]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kiln-work
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kiln-work
subjects:
  - kind: ServiceAccount
    name: default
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
---
apiVersion: v1
kind: Pod
metadata:
  name: glaze
  namespace: pottery
spec:
  containers:
    - name: main
      image: registry.example/glaze:1
