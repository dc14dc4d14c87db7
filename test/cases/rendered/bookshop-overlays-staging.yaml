apiVersion: v1
kind: ServiceAccount
metadata:
  name: staging-catalog
  namespace: bookshop-staging
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: staging-catalog
  namespace: bookshop-staging
rules:
- apiGroups:
  - ""
  resources:
  - configmaps
  - pods
  - pods/logs
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: staging-catalog
  namespace: bookshop-staging
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: staging-catalog
subjects:
- kind: ServiceAccount
  name: staging-catalog
  namespace: bookshop-staging
---
apiVersion: v1
kind: Service
metadata:
  name: staging-catalog
  namespace: bookshop-staging
spec:
  ports:
  - name: http
    port: 80
    targetPort: http
  selector:
    app: catalog
---
apiVersion: v1
kind: Service
metadata:
  name: staging-database
  namespace: bookshop-staging
spec:
  clusterIP: None
  ports:
  - port: 5432
  selector:
    app: database
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: staging-catalog
  namespace: bookshop-staging
spec:
  replicas: 1
  selector:
    matchLabels:
      app: catalog
  template:
    metadata:
      labels:
        app: catalog
    spec:
      containers:
      - image: images.example.com/bookshop/catalog:2.8.1
        name: catalog
        ports:
        - containerPort: 8080
          name: http
      serviceAccountName: staging-catalog
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: staging-database
  namespace: bookshop-staging
spec:
  selector:
    matchLabels:
      app: database
  serviceName: staging-database
  template:
    metadata:
      labels:
        app: database
    spec:
      containers:
      - image: postgres:17
        name: postgres
        ports:
        - containerPort: 5432
          name: postgres
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: staging-catalog
  namespace: bookshop-staging
spec:
  egress:
  - ports:
    - port: 5432
    to:
    - podSelector:
        matchLabels:
          app: database
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: gateway
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: browser-tests
    ports:
    - port: http
  podSelector:
    matchLabels:
      app: catalog
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: staging-database
  namespace: bookshop-staging
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: catalog
    ports:
    - port: 5432
  podSelector:
    matchLabels:
      app: database
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: staging-default-deny
  namespace: bookshop-staging
spec:
  podSelector: {}
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: staging-dns
  namespace: bookshop-staging
spec:
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  podSelector: {}
  policyTypes:
  - Egress
