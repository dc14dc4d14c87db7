assumeEmpty: [apps/gone.yaml, Kustomization flux-system/apps]
expect:
  - yard/gate -> yard/shed 8080 => allowed
  - yard/crane -> yard/shed 8080 => denied
