apiVersion: apps/v1
kind: Deployment
metadata:
  name: till
  namespace: pottery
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
            - {name: LEDGER_HOST, value: "books:5432"}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ledger
  namespace: pottery
spec:
  selector:
    matchLabels:
      app: ledger
  template:
    metadata:
      labels:
        app: ledger
    spec:
      containers:
        - name: main
          image: registry.example/ledger:1
          ports:
            - {name: sql, containerPort: 5432}
---
apiVersion: v1
kind: Service
metadata:
  name: books
  namespace: pottery
spec:
  selector: {app: ledger}
  ports:
    - {name: p5432, port: 5432, targetPort: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: closed
  namespace: pottery
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  egress:
    - ports:
        - port: 5432
