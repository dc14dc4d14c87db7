apiVersion: apps/v1
kind: Deployment
metadata: { name: hold, namespace: quay }
spec:
  selector: { matchLabels: { app: hold } }
  template:
    metadata: { labels: { app: hold } }
    spec: { containers: [{ name: main, image: example.com/hold }] }
---
apiVersion: batch/v1
kind: Job
metadata: { name: tally, namespace: quay }
spec:
  template:
    metadata: { labels: { app: tally } }
    spec:
      restartPolicy: Never
      containers: [{ name: main, image: example.com/tally }]
