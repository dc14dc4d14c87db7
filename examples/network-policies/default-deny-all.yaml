# Blocks all traffic to and from the pods in "vault".
# explain: vault/keys -> kube-system/(k8s-app=kube-dns) UDP 53
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny-all
  namespace: vault
spec:
  podSelector: {}
  policyTypes:
    - Ingress
    - Egress
