apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: pebble.example.com
spec:
  attachRequired: false
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: pebble
provisioner: pebble.example.com
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: pebble-controller
  namespace: pebble
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pebble-controller
rules:
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, list, watch, create, delete, patch]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, update]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: pebble-controller
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: pebble-controller}
subjects:
  - {kind: ServiceAccount, name: pebble-controller, namespace: pebble}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pebble-controller
  namespace: pebble
spec:
  selector:
    matchLabels: {app: pebble-controller}
  template:
    metadata:
      labels: {app: pebble-controller}
    spec:
      serviceAccountName: pebble-controller
      containers:
        - name: driver
          image: example.com/pebble-driver:1.0.0
          args: [--drivername=pebble.example.com]
        - name: provision
          image: registry.k8s.io/sig-storage/csi-provisioner:v5.2.0
          args:
            - --csi-address=/run/pebble/csi.sock
