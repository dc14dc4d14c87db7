apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: recipes.csi.example.com
spec:
  attachedRequired: false
