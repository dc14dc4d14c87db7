apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: sheds, namespace: yard}
spec: {url: oci://registry.example.org/private/sheds, ref: {tag: 1.0.0}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: sheds, namespace: yard}
spec:
  chartRef: {kind: OCIRepository, name: sheds}
