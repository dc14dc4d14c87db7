# Allows all traffic to the pods in "public", on every port. Policies are additive, so no other policy can block it.
# explain: 203.0.113.9 -> public/status 8080
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: allow-all-ingress
  namespace: public
spec:
  podSelector: {}
  ingress:
    - {}
  policyTypes:
    - Ingress
