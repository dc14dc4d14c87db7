apiVersion: v1
kind: Pod
metadata:
  labels:
    app: agent
  name: agent
  namespace: ops
spec:
  containers:
  - image: agent
    name: agent
    ports:
    - containerPort: 8080
      name: metrics
