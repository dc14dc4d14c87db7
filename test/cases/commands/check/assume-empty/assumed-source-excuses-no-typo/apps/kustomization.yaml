resources: [pods.yaml, policy.yaml, ledger.yaml, access.yaml]
