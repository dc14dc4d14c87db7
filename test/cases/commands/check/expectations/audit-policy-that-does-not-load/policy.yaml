# expect: list nodes --as ada => Request
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [Never]
rules:
  - level: Request
