apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: ledger, namespace: yard}
spec: {url: oci://registry.example.org/private/-ledger, ref: {tag: 1.0.0}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ledger, namespace: yard}
spec:
  chartRef: {kind: OCIRepository, name: ledger}
