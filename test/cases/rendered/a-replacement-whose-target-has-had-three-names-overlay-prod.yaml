apiVersion: v1
kind: ServiceAccount
metadata:
  name: my-manager-x
  namespace: system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: my-leader-x
  namespace: system
rules:
- apiGroups:
  - ""
  resourceNames:
  - my-settings-x
  resources:
  - configmaps
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: my-nodes-x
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
  name: my-leader-x
  namespace: system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: my-leader-x
subjects:
- kind: ServiceAccount
  name: my-manager-x
  namespace: system
- kind: ServiceAccount
  name: other
  namespace: ci
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: my-nodes-x
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: my-nodes-x
subjects:
- kind: ServiceAccount
  name: my-manager-x
  namespace: system
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: my-settings-x
  namespace: system
---
apiVersion: v1
kind: Service
metadata:
  name: my-metrics-x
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
  name: my-manager-x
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
      serviceAccountName: my-manager-x
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: my-manager-x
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
