apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: access, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: prod}
  source:
    repoURL: https://git.example.com/team/cluster.git
    path: chart/templates/access
