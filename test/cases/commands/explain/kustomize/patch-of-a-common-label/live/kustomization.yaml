resources:
- ../base
- policy.yaml
patches:
- patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: tug, namespace: harbor, labels: {stage: live}}
