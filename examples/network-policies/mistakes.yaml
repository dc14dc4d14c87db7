# Each of these policies for a market stall was written with good intentions. The API server accepts all except the last one,
# but none does what was intended.
apiVersion: v1
kind: Namespace
metadata: { name: stall }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: counter
  namespace: stall
  labels: { team: market }
spec:
  selector: { matchLabels: { app: counter } }
  template:
    metadata:
      labels: { app: counter }
    spec:
      containers:
        - name: counter
          image: registry.example/stall/counter:5
          ports:
            - { name: http, containerPort: 8080 }
            - { name: metrics, containerPort: 9090 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: scales, namespace: stall }
spec:
  selector: { matchLabels: { app: scales } }
  template:
    metadata:
      labels: { app: scales }
    spec:
      containers:
        - name: scales
          image: registry.example/stall/scales:1
          ports: [{ name: grpc, containerPort: 7000 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: till, namespace: stall }
spec:
  selector: { matchLabels: { app: till } }
  template:
    metadata:
      labels: { app: till }
    spec:
      containers:
        - name: till
          image: registry.example/stall/till:1
          ports: [{ name: grpc, containerPort: 7000 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: printer, namespace: stall }
spec:
  selector: { matchLabels: { app: printer } }
  template:
    metadata:
      labels: { app: printer }
    spec:
      containers:
        - name: printer
          image: registry.example/stall/printer:1
---
apiVersion: v1
kind: Service
metadata: { name: counter, namespace: stall }
spec:
  selector: { app: counter }
  ports: [{ name: web, port: 80, targetPort: http }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: stall, namespace: stall }
spec:
  rules:
    - host: stall.example
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: counter, port: { name: web } }
---
# Intended: Prometheus reads the metrics. But namespaces have no label "name" by default.
# explain: monitoring/prometheus-0 -> stall/counter 9090
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: metrics
  namespace: stall
spec:
  podSelector:
    matchLabels:
      app: counter
  policyTypes:
    - Ingress
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              name: monitoring
          podSelector:
            matchLabels:
              app: prometheus
      ports:
        - port: 9090
---
# Intended: the scales connect to the counter. But the counter listens on 8080; 80 is its Service port, which policies never see.
# explain: stall/scales -> stall/counter 8080
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-scales
  namespace: stall
spec:
  podSelector:
    matchLabels:
      app: counter
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: scales
      ports:
        - port: 80
---
# Intended: the cashier in "payments" reads the scales. But two dashes are two peers, which allows every pod in every namespace.
# explain: lab/crawler -> stall/scales 7000
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-cashier
  namespace: stall
spec:
  podSelector:
    matchLabels:
      app: scales
  policyTypes:
    - Ingress
  ingress:
    - from:
        - namespaceSelector: {}
        - podSelector:
            matchLabels:
              app: cashier
      ports:
        - port: grpc
---
# Intended: the counter connects to the till. But no container has a port with this name.
# explain: stall/counter -> stall/till 7000
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-counter
  namespace: stall
spec:
  podSelector:
    matchLabels:
      app: till
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: counter
      ports:
        - port: gprc
---
# Intended: no traffic to the pods of the market. But this is a label of a Deployment, whose pods have other labels.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: market
  namespace: stall
spec:
  podSelector:
    matchLabels:
      team: market
  policyTypes:
    - Ingress
---
# Intended: the printer connects only to the ledger. But it cannot resolve the name of the ledger, and without policyTypes the
# policy also blocks all ingress.
# explain: stall/printer -> kube-system/(k8s-app=kube-dns) UDP 53
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-ledger
  namespace: stall
spec:
  podSelector:
    matchLabels:
      app: printer
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: payments
          podSelector:
            matchLabels:
              app: ledger
      ports:
        - port: 5432
---
# Rejected: a port in quotes is a name, and the exception is not inside its range.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-office
  namespace: stall
spec:
  podSelector:
    matchLabels:
      app: till
  policyTypes:
    - Ingress
  ingress:
    - from:
        - ipBlock:
            cidr: 198.51.100.0/24
            except:
              - 198.51.101.0/25
      ports:
        - port: "443"
