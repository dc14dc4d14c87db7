apiVersion: v1
kind: ServiceAccount
metadata:
  name: nfs-csi-controller
  namespace: storage
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: nfs-csi-provisioner
rules:
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, list, watch, create]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, update]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: nfs-csi-provisioner
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: nfs-csi-provisioner
subjects:
  - kind: ServiceAccount
    name: nfs-csi-controller
    namespace: storage
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nfs-csi-controller
  namespace: storage
spec:
  selector:
    matchLabels:
      app: nfs-csi-controller
  template:
    metadata:
      labels:
        app: nfs-csi-controller
    spec:
      serviceAccountName: nfs-csi-controller
      containers:
        - name: driver
          image: registry.example.com/nfs-csi:1.0.0
          args: [--drivername=nfs.csi.example.com]
        - name: provisioner
          image: registry.k8s.io/sig-storage/csi-provisioner:v5.2.0
          args: [--leader-election]
