# Three sources can read the ledger: the office without its guests, all pods in the namespaces that write reports, and the
# cashier in this namespace. Any match is enough. The ledger itself can only copy its data to the other site.
# explain: 198.51.100.200 -> payments/ledger-0 5432
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: three-sources
  namespace: payments
spec:
  podSelector:
    matchLabels:
      app: ledger
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - ipBlock:
            cidr: 198.51.100.0/24
            except:
              - 198.51.100.128/25
        - namespaceSelector:
            matchLabels:
              access: reports
        - podSelector:
            matchLabels:
              app: cashier
      ports:
        - protocol: TCP
          port: 5432
  egress:
    - to:
        - ipBlock:
            cidr: 203.0.113.0/24
      ports:
        - protocol: TCP
          port: 5432
# whichrule-disable netpol/unprotected-workloads -- this example only protects the ledger
