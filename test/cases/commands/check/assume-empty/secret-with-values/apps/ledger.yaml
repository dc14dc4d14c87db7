apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: panel, namespace: office}
spec:
  chart:
    spec: {chart: ./charts/panel, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}
  values:
    grants: [cluster-admin]
  valuesFrom: [{kind: Secret, name: panel-values}]
