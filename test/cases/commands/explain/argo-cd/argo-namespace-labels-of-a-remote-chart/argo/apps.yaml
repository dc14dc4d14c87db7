apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: tug
  namespace: argocd
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
    namespace: boats
  source:
    repoURL: https://charts.example.com
    targetRevision: 1.0.0
    chart: tug
  syncPolicy:
    syncOptions:
    - CreateNamespace=true
    managedNamespaceMetadata:
      labels:
        zone: inner
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: pier
  namespace: argocd
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
    namespace: harbor
  source:
    repoURL: https://git.example.com/team/site.git
    targetRevision: main
    path: apps/pier
