apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: ledger, namespace: yard}
spec: {podSelector: {matchLabels: {app: ledger}}, policyTypes: [Ingress]}
