apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cart-egress
  namespace: mill
spec:
  podSelector:
    matchLabels: {app: cart}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app: silo}
      ports:
        - port: 80
