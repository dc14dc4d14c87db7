apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: notes, namespace: argocd}
spec:
  destination: {server: https://kubernetes.default.svc, namespace: orchard}
  source:
    repoURL: https://charts.example.com
    chart: notes
    targetRevision: 1.0.0
    helm:
      valuesObject:
        networkPolicy:
          podSelector: {}
