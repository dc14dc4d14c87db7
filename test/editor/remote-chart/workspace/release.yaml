apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: pottery, namespace: shop}
spec:
  url: https://charts.example.com
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: kiln, namespace: shop}
spec:
  chart:
    spec:
      chart: kiln
      version: 1.2.0
      sourceRef: {kind: HelmRepository, name: pottery}
  values:
    verbs: [get, lsit]
