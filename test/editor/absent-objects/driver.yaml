apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: vault.example.com
spec:
  volumeLifecycleModes: [Ephemeral]
