resources:
  - account.yaml
  - rbac.yaml
