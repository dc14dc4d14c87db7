# Allows all traffic from the pods in "lab". Traffic to them is not affected.
# explain: lab/crawler -> 203.0.113.9 443
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: allow-all-egress
  namespace: lab
# whichrule-disable-next-line netpol/unprotected-workloads -- "stock" and "monitoring" show what happens without policies
spec:
  podSelector: {}
  egress:
    - {}
  policyTypes:
    - Egress
