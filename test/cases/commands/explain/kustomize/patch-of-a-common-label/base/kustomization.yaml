resources:
- account.yaml
commonLabels: {stage: test}
