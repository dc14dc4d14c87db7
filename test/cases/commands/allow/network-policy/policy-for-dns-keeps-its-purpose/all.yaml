apiVersion: apps/v1
kind: Deployment
metadata:
  name: till
spec:
  selector:
    matchLabels:
      app: till
  template:
    metadata:
      labels:
        app: till
    spec:
      containers:
        - name: main
          image: registry.example/till:1
          env:
            - {name: SHELF_URL, value: "http://shelf:8080"}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shelf
spec:
  selector:
    matchLabels:
      app: shelf
  template:
    metadata:
      labels:
        app: shelf
    spec:
      containers:
        - name: main
          image: registry.example/shelf:1
          ports:
            - {name: pages, containerPort: 8080}
---
apiVersion: v1
kind: Service
metadata:
  name: shelf
spec:
  selector: {app: shelf}
  ports:
    - {name: p8080, port: 8080, targetPort: 8080}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: till-closed
spec:
  podSelector:
    matchLabels:
      app: till
  policyTypes: [Egress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: till-dns
spec:
  podSelector:
    matchLabels:
      app: till
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: kube-system}
      ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
