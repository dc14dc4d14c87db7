apiVersion: v1
kind: ServiceAccount
metadata:
  name: my-manager
  namespace: prod
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: leader
  namespace: prod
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
  name: leader
  namespace: prod
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: leader
subjects:
- kind: ServiceAccount
  name: my-manager
  namespace: prod
- kind: ServiceAccount
  name: other
  namespace: ci
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: nodes
subjects:
- kind: ServiceAccount
  name: my-manager
  namespace: prod
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  namespace: prod
---
apiVersion: v1
kind: Service
metadata:
  name: metrics
  namespace: prod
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
  name: manager
  namespace: prod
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
  name: manager
  namespace: prod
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
