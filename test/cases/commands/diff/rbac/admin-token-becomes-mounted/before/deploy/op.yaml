apiVersion: v1
kind: ServiceAccount
metadata:
  name: op
  namespace: shop
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: op
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cluster-admin
subjects:
  - kind: ServiceAccount
    name: op
    namespace: shop
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: op
  namespace: shop
spec:
  selector:
    matchLabels:
      app: op
  template:
    metadata:
      labels:
        app: op
    spec:
      serviceAccountName: op
      containers:
        - name: main
          image: "example.org/op:1"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      serviceAccountName: op
      containers:
        - name: main
          image: "example.org/web:1"
      automountServiceAccountToken: false
