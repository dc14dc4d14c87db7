targets:
  prod:
    kustomize: infra/flux/root
    expect:
      - press/crusher -> press/barrel 8080 => allowed
