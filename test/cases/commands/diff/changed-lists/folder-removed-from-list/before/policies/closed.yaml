apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed, namespace: yard}
spec: {podSelector: {}, policyTypes: [Ingress]}
