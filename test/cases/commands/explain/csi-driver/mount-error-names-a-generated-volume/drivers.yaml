apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: slate.example.com
spec:
  attachRequired: true
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: chalk.example.com
spec:
  attachRequired: true
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: unused.example.com
spec:
  attachRequired: true
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: slate}
provisioner: slate.example.com
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: chalk}
provisioner: chalk.example.com
