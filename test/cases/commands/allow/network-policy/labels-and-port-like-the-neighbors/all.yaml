apiVersion: apps/v1
kind: Deployment
metadata:
  name: till
spec:
  selector:
    matchLabels: {app: shop, component: till}
  template:
    metadata:
      labels: {app: shop, component: till}
    spec:
      containers:
        - name: main
          image: registry.example/till:1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shelf
spec:
  selector:
    matchLabels: {app: shop, component: shelf}
  template:
    metadata:
      labels: {app: shop, component: shelf}
    spec:
      containers:
        - name: main
          image: registry.example/shelf:1
          ports:
            - {name: pages, containerPort: 8080}
            - {name: metrics, containerPort: 9090}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: till
spec:
  podSelector:
    matchLabels:
      component: till
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shelf
spec:
  podSelector:
    matchLabels:
      component: shelf
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              component: scanner
      ports:
        - port: pages
        - port: metrics
