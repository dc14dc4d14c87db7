apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  # It looks harmless, but kubectl exec and reading a Secret are also "get".
  - level: None
    verbs: [get, list, watch]
  - level: Metadata
