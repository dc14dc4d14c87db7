namespace: shop
resources:
  - ../../base
  - debug.yaml
