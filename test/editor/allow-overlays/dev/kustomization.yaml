namespace: dev
resources:
  - ../base
