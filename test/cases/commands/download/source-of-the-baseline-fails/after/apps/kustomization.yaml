resources: [pods.yaml, policy.yaml]
