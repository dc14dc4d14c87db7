apiVersion: v1
kind: ServiceAccount
metadata:
  name: jobs-manager
  namespace: jobs
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: nodes-manager
  namespace: nodes
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: jobs-leader
  namespace: jobs
rules:
- apiGroups:
  - ""
  resourceNames:
  - jobs-settings
  resources:
  - configmaps
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - jobs
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: nodes-leader
  namespace: nodes
rules:
- apiGroups:
  - ""
  resourceNames:
  - nodes-settings
  resources:
  - configmaps
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: jobs-nodes
rules:
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: nodes-nodes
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
  name: jobs-leader
  namespace: jobs
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: jobs-leader
subjects:
- kind: ServiceAccount
  name: jobs-manager
  namespace: jobs
- kind: ServiceAccount
  name: other
  namespace: ci
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: nodes-leader
  namespace: nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: nodes-leader
subjects:
- kind: ServiceAccount
  name: nodes-manager
  namespace: nodes
- kind: ServiceAccount
  name: other
  namespace: ci
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: jobs-nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: jobs-nodes
subjects:
- kind: ServiceAccount
  name: jobs-manager
  namespace: jobs
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: nodes-nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: nodes-nodes
subjects:
- kind: ServiceAccount
  name: nodes-manager
  namespace: nodes
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: jobs-settings
  namespace: jobs
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: nodes-settings
  namespace: nodes
---
apiVersion: v1
kind: Service
metadata:
  name: jobs-metrics
  namespace: jobs
spec:
  ports:
  - port: 80
    targetPort: 8443
  selector:
    app: manager
---
apiVersion: v1
kind: Service
metadata:
  name: nodes-metrics
  namespace: nodes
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
  name: jobs-manager
  namespace: jobs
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
      serviceAccountName: jobs-manager
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nodes-manager
  namespace: nodes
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
      serviceAccountName: nodes-manager
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: jobs-manager
  namespace: jobs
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
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: nodes-manager
  namespace: nodes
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
