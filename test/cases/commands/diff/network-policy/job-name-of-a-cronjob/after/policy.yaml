apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: press
  namespace: orchard
spec:
  podSelector:
    matchLabels:
      app: press
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchExpressions: [{key: job-name, operator: Exists}]}}]
      ports: [{port: 7000}]
