apiVersion: v1
kind: ServiceAccount
metadata:
  name: tug
  namespace: harbor
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tug
  namespace: harbor
spec:
  selector:
    matchLabels:
      app: tug
  template:
    metadata:
      labels:
        app: tug
    spec:
      serviceAccountName: tug
      containers:
      - name: main
        image: example.com/tug:1
        args:
        - --id=$(POD_NAME)
        ports:
        - containerPort: 8080
