apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: slate.example.com
spec:
  attachRequired: true
  podInfoOnMount: true
