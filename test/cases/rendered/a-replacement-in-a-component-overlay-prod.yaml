apiVersion: v1
kind: ServiceAccount
metadata:
  name: my-manager
  namespace: system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: my-leader
  namespace: system
rules:
- apiGroups:
  - ""
  resourceNames:
  - my-settings
  resources:
  - configmaps
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: my-nodes
rules:
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: my-leader
  namespace: system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: my-leader
subjects:
- kind: ServiceAccount
  name: my-manager
  namespace: system
- kind: ServiceAccount
  name: manager
  namespace: ci
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: my-nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: my-nodes
subjects:
- kind: ServiceAccount
  name: my-manager
  namespace: system
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: my-settings
  namespace: system
---
apiVersion: v1
kind: Service
metadata:
  name: my-metrics
  namespace: system
spec:
  ports:
  - port: 80
    targetPort: 8443
  selector:
    app: manager
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: my-manager
  namespace: system
spec:
  selector:
    matchLabels:
      app: manager
  template:
    metadata:
      labels:
        app: manager
    spec:
      containers:
      - image: manager
        name: manager
      serviceAccountName: my-manager
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: my-manager
  namespace: system
spec:
  egress:
  - to:
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: manager
    ports:
    - port: 8443
  podSelector:
    matchLabels:
      app: manager
  policyTypes:
  - Ingress
  - Egress
