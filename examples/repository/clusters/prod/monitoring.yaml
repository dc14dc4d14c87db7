apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: metrics, namespace: monitoring}
spec:
  interval: 10m
  chart:
    spec:
      chart: metrics
      version: 1.4.0
      sourceRef: {kind: HelmRepository, name: example}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: example, namespace: monitoring}
spec:
  url: https://charts.example.com
