apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: mill, namespace: cider}
spec:
  podSelector: {matchLabels: {app: mill}}
  policyTypes: [Egress]
  egress:
    - to: [{podSelector: {matchLabels: {app: vat}}}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: vat, namespace: cider}
spec:
  podSelector: {matchLabels: {app: vat}}
  ingress:
    - from: [{podSelector: {matchLabels: {role: client}}}]
