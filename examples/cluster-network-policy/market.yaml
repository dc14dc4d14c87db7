apiVersion: v1
kind: Namespace
metadata:
  name: market
  labels:
    environment: production
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: market
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: example.com/web:1
          ports:
            - containerPort: 8080
---
apiVersion: v1
kind: Namespace
metadata:
  name: sandbox
  labels:
    environment: test
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web
  namespace: market
spec:
  podSelector:
    matchLabels:
      app: web
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: 8080
