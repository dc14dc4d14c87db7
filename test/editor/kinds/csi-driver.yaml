# explain: mount shop/till volume receipts
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: files.csi.example.com
spec:
  attachRequired: false
  fsGroupPolicy: file
  volumeLifecycleModes: [Ephemeral]
---
apiVersion: v1
kind: Pod
metadata:
  name: till
  namespace: shop
spec:
  containers:
    - name: till
      image: registry.example/till:1
  volumes:
    - name: receipts
      csi:
        driver: files.csi.example.com
