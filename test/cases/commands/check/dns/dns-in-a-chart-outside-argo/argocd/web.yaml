apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  project: default
  source: {repoURL: https://example.com/mill.git, path: apps/web}
  destination: {server: https://kubernetes.default.svc, namespace: mill}
