apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: runner, namespace: flux-system}
spec: {path: apps/runner, sourceRef: {kind: GitRepository, name: flux-system}}
