# expect: bookstore/web -> bookstore/db 5432 => allowed
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db, namespace: bookstore}
spec:
  podSelector:
    matchLabels: {app: db}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app: web}
      ports:
        - port: 5432
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: bookstore, labels: {app: web}}
spec:
  containers: [{name: web, image: nginx, ports: [{containerPort: 80}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: reports, namespace: bookstore, labels: {app: reports}}
spec:
  containers: [{name: reports, image: python, ports: [{containerPort: 8000}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: db, namespace: bookstore, labels: {app: db}}
spec:
  containers: [{name: db, image: postgres, ports: [{containerPort: 5432}]}]
---
apiVersion: v1
kind: Namespace
metadata: {name: bookstore}
