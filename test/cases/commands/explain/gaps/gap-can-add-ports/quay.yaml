apiVersion: apps/v1
kind: Deployment
metadata: { name: winch, namespace: quay }
spec:
  selector: { matchLabels: { app: winch } }
  template:
    metadata: { labels: { app: winch } }
    spec: { containers: [{ name: main, image: example.com/winch }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: hold, namespace: quay }
spec:
  selector: { matchLabels: { app: hold } }
  template:
    metadata: { labels: { app: hold } }
    spec: { containers: [{ name: main, image: example.com/hold }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: all, namespace: quay }
spec:
  podSelector: {}
  ingress: [{ ports: [{ port: 80 }] }]
  egress: [{ ports: [{ port: 80 }, { port: 443 }] }]
