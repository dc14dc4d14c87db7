apiVersion: apps/v1
kind: Deployment
metadata:
  name: unrelated
spec:
  replicas: two
