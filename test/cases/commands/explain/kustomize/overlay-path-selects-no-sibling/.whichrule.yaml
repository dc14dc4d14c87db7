targets:
  dev: { kustomize: overlays/dev }
