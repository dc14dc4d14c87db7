apiVersion: v1
kind: Pod
metadata: {name: ledger, namespace: ferry, labels: {app: ledger}}
spec: {containers: [{name: main, image: example.com/tool:1}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: ledger, namespace: ferry}
spec:
  podSelector: {matchLabels: {app: ledger}}
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {fleet: north}}
      ports: [{port: 7000}]
