apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: tools, namespace: yard}
spec: {url: oci://registry.example.org/tools, ref: {tag: 1.0.0}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: tools, namespace: yard}
spec: {path: ./deploy, prune: true, sourceRef: {kind: OCIRepository, name: tools}}
