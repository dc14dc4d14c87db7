apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: mill}
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers: [{name: main, image: example.com/app:1}]
