apiVersion: apps/v1
kind: StatefulSet
metadata: {name: atlas, namespace: maps}
spec:
  template:
    spec:
      containers: [{name: main, image: example.com/main:1}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: slate, accessModes: [ReadWriteOnce]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: globe, namespace: maps}
spec:
  template:
    spec:
      containers: [{name: main, image: example.com/main:1}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: chalk, accessModes: [ReadWriteOnce]}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: old-disk}
spec:
  accessModes: [ReadWriteOnce]
  claimRef: {namespace: maps, name: data-atlas-1}
  csi: {driver: slate.example.com, volumeHandle: h1}
