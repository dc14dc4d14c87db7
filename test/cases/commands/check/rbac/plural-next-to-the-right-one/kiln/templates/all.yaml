apiVersion: v1
kind: ServiceAccount
metadata:
  name: kiln
  namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kiln
rules:
  - apiGroups: ["pottery.example"]
    resources: [batchs, batches]
    verbs: [get, list, watch, update]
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
    namespace: {{ .Release.Namespace }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kiln
  namespace: {{ .Release.Namespace }}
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
