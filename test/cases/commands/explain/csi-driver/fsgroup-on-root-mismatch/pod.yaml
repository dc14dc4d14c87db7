apiVersion: v1
kind: Pod
metadata:
  name: curator
  namespace: museum
spec:
  securityContext:
    fsGroup: 4000
    fsGroupChangePolicy: OnRootMismatch
  containers:
    - name: main
      image: registry.example/app:1
      volumeMounts:
        - name: scans
          mountPath: /srv
  volumes:
    - name: scans
      persistentVolumeClaim:
        claimName: scans
