apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: notes, namespace: argocd}
spec:
  destination: {server: https://kubernetes.default.svc, namespace: notes}
  source:
    repoURL: https://charts.example.com
    chart: notes
    targetRevision: 1.0.0
    helm:
      valuesObject:
        subjects:
          - {kind: User, name: ada} # replaces bob
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: viewers, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: User, name: ada}, {kind: User, name: bob}]
