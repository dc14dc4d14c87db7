---
# Source: ticketing/charts/cache/templates/cache.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: desk-cache
  namespace: "support"
spec:
  podSelector:
    matchLabels:
      app: cache
      release: desk
  ingress:
    - from:
        - podSelector:
            matchLabels:
              desk-cache-client: "true"
      ports:
        - port: 6379

---
# Source: ticketing/templates/rbac.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: desk-ticketing
---
# Source: ticketing/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: desk-ticketing
rules:
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [create, get, list, watch, delete]
  - apiGroups: [""]
    resources: [pods, pods/log]
    verbs: [get, list]
---
# Source: ticketing/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: desk-ticketing
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: desk-ticketing
subjects:
  - kind: ServiceAccount
    name: desk-ticketing
    namespace: support

---
# Source: ticketing/charts/cache/templates/cache.yaml
apiVersion: v1
kind: Service
metadata:
  name: desk-cache
  namespace: "support"
spec:
  selector:
    app: cache
    release: desk
  ports:
    - port: 6379
---
# Source: ticketing/templates/web.yaml
apiVersion: v1
kind: Service
metadata:
  name: desk-ticketing-web
spec:
  selector:
    app.kubernetes.io/name: ticketing
    app.kubernetes.io/instance: desk
    app.kubernetes.io/component: web
  ports:
    - port: 80
      targetPort: http

---
# Source: ticketing/templates/web.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: desk-ticketing-web
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: ticketing
      app.kubernetes.io/instance: desk
      app.kubernetes.io/component: web
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ticketing
        app.kubernetes.io/instance: desk
        app.kubernetes.io/component: web
        desk-cache-client: "true"
    spec:
      serviceAccountName: desk-ticketing
      containers:
        - name: web
          image: "images.example.com/ticketing:3.4"
          ports:
            - name: http
              containerPort: 3000
---
# Source: ticketing/templates/worker.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: desk-ticketing-worker
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: ticketing
      app.kubernetes.io/instance: desk
      app.kubernetes.io/component: worker
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ticketing
        app.kubernetes.io/instance: desk
        app.kubernetes.io/component: worker
    spec:
      serviceAccountName: desk-ticketing
      containers:
        - name: worker
          image: "images.example.com/ticketing:3.4"
          args: [work]

---
# Source: ticketing/charts/cache/templates/cache.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: desk-cache
  namespace: "support"
spec:
  serviceName: desk-cache
  selector:
    matchLabels:
      app: cache
      release: desk
  template:
    metadata:
      labels:
        app: cache
        release: desk
    spec:
      containers:
        - name: valkey
          image: valkey/valkey:8
          ports:
            - name: valkey
              containerPort: 6379
