resources: [pods.yaml, policy.yaml, gone.yaml]
