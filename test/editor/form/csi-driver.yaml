apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: vault.csi.example.com}
spec:
  attachRequired: false
  volumeLifecycleModes: [Persistent, Ephemeral]
  tokenRequests:
    - audience: vault
  serviceAccountTokenInSecrets: true
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: shop
  labels: {app: web}
spec:
  containers:
    - {name: web, image: registry.example/web:1}
  volumes:
    - name: creds
      csi: {driver: vault.csi.example.com}
