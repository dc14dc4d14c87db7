apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: shelf
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: shelf-1
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: shelf
  csi: {driver: shelf.example.com, volumeHandle: shelf-one}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: jars
  namespace: larder
spec:
  selector:
    matchLabels: {app: jars}
  template:
    metadata:
      labels: {app: jars}
    spec:
      containers:
        - name: main
          image: example.com/jars:1
          volumeMounts:
            - {name: disk, mountPath: /disk}
          ports:
            - containerPort: 8080
  serviceName: jars
  volumeClaimTemplates:
    - metadata: {name: disk}
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: shelf
        resources:
          requests: {storage: 1Gi}
