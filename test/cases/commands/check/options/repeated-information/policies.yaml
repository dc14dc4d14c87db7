apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: press
  namespace: orchard
spec:
  podSelector:
    matchLabels:
      app: press
  policyTypes: [Egress]
  egress:
    - ports: [{port: 443}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: stall
  namespace: orchard
spec:
  podSelector:
    matchLabels:
      app: stall
  policyTypes: [Egress]
  egress:
    - ports: [{port: 443}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: picker
  namespace: orchard
spec:
  podSelector:
    matchLabels:
      app: picker
  policyTypes: [Egress]
  egress:
    - ports: [{port: 443}]
