apiVersion: apps/v1
kind: Deployment
metadata:
  name: winch
  namespace: quay
spec:
  selector: {matchLabels: {app: winch}}
  template:
    metadata: {labels: {app: winch}}
    spec:
      containers: [{name: main, image: "x:1"}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: dns, namespace: quay}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
    - to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]
