apiVersion: apps/v1
kind: Deployment
metadata: {name: db, namespace: mill}
spec:
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers: [{name: main, image: example.com/app:1}]
