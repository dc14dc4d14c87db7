apiVersion: v1
kind: Namespace
metadata:
  labels:
    environment: production
  name: bookshop
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    environment: production
  name: catalog
  namespace: bookshop
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    environment: production
  name: catalog
  namespace: bookshop
rules:
- apiGroups:
  - ""
  resources:
  - configmaps
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - get
  - create
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    environment: production
  name: catalog
  namespace: bookshop
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: catalog
subjects:
- kind: ServiceAccount
  name: catalog
  namespace: bookshop
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: bookshop-on-call
---
apiVersion: v1
kind: Service
metadata:
  labels:
    environment: production
  name: catalog
  namespace: bookshop
spec:
  ports:
  - name: http
    port: 80
    targetPort: http
  selector:
    app: catalog
    environment: production
---
apiVersion: v1
kind: Service
metadata:
  labels:
    environment: production
  name: database
  namespace: bookshop
spec:
  clusterIP: None
  ports:
  - port: 5432
  selector:
    app: database
    environment: production
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    environment: production
  name: catalog
  namespace: bookshop
spec:
  replicas: 4
  selector:
    matchLabels:
      app: catalog
      environment: production
  template:
    metadata:
      labels:
        app: catalog
        environment: production
    spec:
      containers:
      - image: images.example.com/bookshop/catalog:2.8.1
        name: catalog
        ports:
        - containerPort: 8080
          name: http
      serviceAccountName: catalog
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    environment: production
  name: database
  namespace: bookshop
spec:
  selector:
    matchLabels:
      app: database
      environment: production
  serviceName: database
  template:
    metadata:
      labels:
        app: database
        environment: production
    spec:
      containers:
      - image: postgres:17
        name: postgres
        ports:
        - containerPort: 5432
          name: postgres
---
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    environment: production
  name: sales-report
  namespace: bookshop
spec:
  jobTemplate:
    metadata:
      labels:
        environment: production
    spec:
      template:
        metadata:
          labels:
            app: sales-report
            environment: production
        spec:
          containers:
          - image: images.example.com/bookshop/report:1.3.0
            name: report
          restartPolicy: Never
  schedule: 15 4 * * *
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    environment: production
  name: catalog
  namespace: bookshop
spec:
  egress:
  - ports:
    - port: 5432
    to:
    - podSelector:
        matchLabels:
          app: database
          environment: production
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: gateway
    ports:
    - port: http
  podSelector:
    matchLabels:
      app: catalog
      environment: production
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    environment: production
  name: database
  namespace: bookshop
spec:
  ingress:
  - from:
    - podSelector:
        matchExpressions:
        - key: app
          operator: In
          values:
          - catalog
          - sales-report
    ports:
    - port: 5432
  podSelector:
    matchLabels:
      app: database
      environment: production
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    environment: production
  name: default-deny
  namespace: bookshop
spec:
  podSelector: {}
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    environment: production
  name: dns
  namespace: bookshop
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
          environment: production
          k8s-app: kube-dns
  podSelector: {}
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    environment: production
  name: sales-report
  namespace: bookshop
spec:
  egress:
  - ports:
    - port: 5432
    to:
    - podSelector:
        matchLabels:
          app: database
          environment: production
  podSelector:
    matchLabels:
      app: sales-report
      environment: production
  policyTypes:
  - Egress
