resources:
  - group.yaml
