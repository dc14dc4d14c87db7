apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    env: prod
  name: manager
  namespace: system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    env: prod
  name: leader
  namespace: system
rules:
- apiGroups:
  - ""
  resourceNames:
  - settings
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
  labels:
    env: prod
  name: nodes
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
  labels:
    env: prod
  name: leader
  namespace: system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: leader
subjects:
- kind: ServiceAccount
  name: manager
  namespace: system
- kind: ServiceAccount
  name: other
  namespace: ci
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    env: prod
  name: nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: nodes
subjects:
- kind: ServiceAccount
  name: manager
  namespace: system
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    env: prod
  name: settings
  namespace: system
---
apiVersion: v1
kind: Service
metadata:
  labels:
    env: prod
  name: metrics
  namespace: system
spec:
  ports:
  - port: 80
    targetPort: 8443
  selector:
    app: manager
    env: prod
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    env: prod
  name: manager
  namespace: system
spec:
  selector:
    matchLabels:
      app: manager
      env: prod
  template:
    metadata:
      labels:
        app: manager
        env: prod
    spec:
      containers:
      - image: manager
        name: manager
      serviceAccountName: manager
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    env: prod
  name: manager
  namespace: system
spec:
  egress:
  - to:
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          env: prod
          k8s-app: kube-dns
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: manager
          env: prod
    ports:
    - port: 8443
  podSelector:
    matchLabels:
      app: manager
      env: prod
  policyTypes:
  - Ingress
  - Egress
