apiVersion: apps/v1
kind: Deployment
metadata: { name: winch, namespace: quay }
spec:
  selector: { matchLabels: { app: winch } }
  template:
    metadata: { labels: { app: winch } }
    spec: { containers: [{ name: main, image: example.com/winch }] }
---
apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata: { name: winch, namespace: quay }
spec:
  endpointSelector: { matchLabels: { app: winch } }
  egress:
    - toCIDRSet: [{ cidrGroupRef: harbor }]
