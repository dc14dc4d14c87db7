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
