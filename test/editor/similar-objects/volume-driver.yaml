apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: grain.example.com
spec:
  volumeLifecycleModes: [Persistent]
