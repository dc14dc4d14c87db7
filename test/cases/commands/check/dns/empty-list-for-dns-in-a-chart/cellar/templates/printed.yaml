apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: printed
  namespace: orchard
spec:
  podSelector:
    matchLabels:
      app: printed
  policyTypes: [Egress]
  egress:
    - to: {{ toYaml .Values.resolvers }}
      ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
