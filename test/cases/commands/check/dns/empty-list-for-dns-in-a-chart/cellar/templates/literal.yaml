apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: literal
  namespace: orchard
spec:
  podSelector:
    matchLabels:
      app: literal
  policyTypes: [Egress]
  egress:
    - to: []
      ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
