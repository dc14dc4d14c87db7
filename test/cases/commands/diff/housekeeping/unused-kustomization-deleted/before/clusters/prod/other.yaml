apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: other, namespace: flux-system}
spec:
  interval: 1h
  path: ./other
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
