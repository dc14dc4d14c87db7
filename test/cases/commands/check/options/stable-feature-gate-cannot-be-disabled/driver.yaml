apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: barrel.csi.example.com}
spec: {attachRequired: false}
