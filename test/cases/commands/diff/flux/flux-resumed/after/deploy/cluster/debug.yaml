apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: debug
  namespace: flux-system
spec:
  interval: "10m"
  path: "./deploy/debug"
  prune: true
  sourceRef:
    kind: GitRepository
    name: flux-system
