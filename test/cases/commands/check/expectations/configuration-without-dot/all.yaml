apiVersion: v1
kind: Pod
metadata: {name: ledger, namespace: ferry, labels: {app: ledger, tier: west}}
spec: {containers: [{name: main, image: example.com/tool:1}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: ledger, namespace: ferry}
spec:
  podSelector: {matchLabels: {app: ledger}}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: dock}}
        - podSelector: {}
