targets:
  prod: {kustomize: apps}
