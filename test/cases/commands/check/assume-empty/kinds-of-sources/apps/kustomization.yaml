resources: [pods.yaml, policy.yaml, ledger.yaml, 'https://example.org/extra.yaml']
