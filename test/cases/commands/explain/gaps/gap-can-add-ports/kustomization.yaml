resources:
  - quay.yaml
  - https://example.com/policies.yaml
