apiVersion: v1
kind: ServiceAccount
metadata: {name: winch, namespace: quay}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
# expect: quay/winch -> quay/hold 80 => denied
metadata: {name: closed, namespace: quay}
spec: {podSelector: {}, policyTypes: [Ingress]}
