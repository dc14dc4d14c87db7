resources: [pods.yaml, policy.yaml, agent.yaml]
