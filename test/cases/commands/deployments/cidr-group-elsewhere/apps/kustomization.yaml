resources:
  - quay.yaml
