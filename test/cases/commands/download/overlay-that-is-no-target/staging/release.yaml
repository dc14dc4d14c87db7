apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: depot, namespace: yard}
spec: {interval: 1h, url: "https://charts.example"}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ledger, namespace: yard}
spec:
  interval: 1h
  chart:
    spec: {chart: ledger, version: 1.0.0, sourceRef: {kind: HelmRepository, name: depot}}
