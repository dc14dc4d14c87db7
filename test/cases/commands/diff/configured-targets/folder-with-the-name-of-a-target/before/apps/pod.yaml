apiVersion: v1
kind: Pod
metadata: {name: ledger, namespace: yard, labels: {app: ledger}}
spec: {containers: [{name: main, image: example.com/tool:1}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed, namespace: yard}
spec: {podSelector: {}, policyTypes: [Ingress]}
