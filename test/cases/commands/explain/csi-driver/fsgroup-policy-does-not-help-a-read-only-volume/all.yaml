apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: barrel.csi.example.com}
spec: {attachRequired: false, fsGroupPolicy: None}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: barrel}
provisioner: barrel.csi.example.com
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: cellar, namespace: cider}
spec:
  storageClassName: barrel
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 1Gi}
---
apiVersion: v1
kind: Pod
metadata: {name: press, namespace: cider}
spec:
  securityContext: {fsGroup: 3000}
  containers:
    - {name: main, image: example.com/press}
  volumes:
    - name: cellar
      persistentVolumeClaim: {claimName: cellar, readOnly: true}
