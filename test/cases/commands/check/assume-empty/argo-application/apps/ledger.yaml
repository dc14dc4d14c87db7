apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ledger, namespace: argocd}
spec:
  source: {repoURL: https://charts.example.org, chart: ledger, targetRevision: 1.0.0}
  destination: {server: https://kubernetes.default.svc, namespace: yard}
