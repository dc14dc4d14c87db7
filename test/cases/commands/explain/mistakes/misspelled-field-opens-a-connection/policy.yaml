apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: vat, namespace: cider}
spec:
  podSelector: {matchLabels: {app: vat}}
  ingress:
    - ports: [{port: 80}]
      form:
        - podSelector: {matchLabels: {app: press}}
