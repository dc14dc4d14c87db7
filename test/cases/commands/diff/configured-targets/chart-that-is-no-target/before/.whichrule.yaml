targets:
  prod: {kustomize: prod}
