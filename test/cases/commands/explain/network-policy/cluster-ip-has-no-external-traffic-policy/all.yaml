apiVersion: apps/v1
kind: Deployment
metadata: {name: press, namespace: cider}
spec:
  selector:
    matchLabels: {app: press}
  template:
    metadata:
      labels: {app: press}
    spec:
      containers:
        - name: main
          image: example.com/press
          ports:
            - containerPort: 7000
---
apiVersion: v1
kind: Service
metadata: {name: press, namespace: cider}
spec:
  type: ClusterIP
  selector: {app: press}
  ports:
    - port: 7000
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: press, namespace: cider}
spec:
  podSelector: {}
  ingress:
    - from:
        - ipBlock: {cidr: 198.51.100.9/32}
