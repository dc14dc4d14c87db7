apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: silo-ingress
  namespace: mill
spec:
  podSelector:
    matchLabels: {app: silo}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app: cart}
      ports:
        - port: 80
