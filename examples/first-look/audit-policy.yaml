apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: RequestResponse
    verbs: [create, UPDATE, patch, delete]
    resources:
      - group: rbac.authorization.k8s.io
  - level: Metadata
