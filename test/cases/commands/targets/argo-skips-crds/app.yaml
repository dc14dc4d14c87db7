apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: tug, namespace: argocd}
spec:
  project: default
  destination: {server: https://kubernetes.default.svc, namespace: harbor}
  source:
    repoURL: https://git.example.com/team/site.git
    path: tug
    helm: {skipCrds: true}
