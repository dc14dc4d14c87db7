apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: oven
  namespace: bakery
spec:
  podSelector:
    matchLabels:
      app: oven
  ingress:
    - from:
        - namespaceSelector: {}
        - podSelector:
            matchLabels:
              app: baker
