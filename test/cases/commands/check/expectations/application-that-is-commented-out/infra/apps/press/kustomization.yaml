resources:
  - pods/sync.yaml
  # - locks/sync.yaml
