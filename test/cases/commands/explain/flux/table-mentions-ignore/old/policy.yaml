apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: shed, namespace: yard}
spec:
  podSelector: {matchLabels: {app: shed}}
  ingress:
    - from: [{podSelector: {matchLabels: {app: crane}}}]
      ports: [{port: 8080}]
