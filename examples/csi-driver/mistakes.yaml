# Common mistakes.
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: tokens.csi.example.com
spec:
  # The name that kube-apiserver uses in its message, but not the field's name.
  attachedRequired: false
  podInfoOnMount: true
  volumeLifecycleModes: [Ephemeral]
  tokenRequests:
    - audience: vault
      # A token must be valid for at least ten minutes.
      expirationSeconds: 300
---
# A field for tokens, without tokenRequests.
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: inline.csi.example.com
spec:
  attachRequired: false
  podInfoOnMount: true
  volumeLifecycleModes: [Ephemeral]
  serviceAccountTokenInSecrets: false
---
# Removed in Kubernetes 1.22.
apiVersion: storage.k8s.io/v1beta1
kind: CSIDriver
metadata:
  name: disk.csi.example.com
spec:
  attachRequired: true
  fsGroupPolicy: file
