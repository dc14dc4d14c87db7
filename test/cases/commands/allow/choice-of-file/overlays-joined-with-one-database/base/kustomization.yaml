resources: [web.yaml, policies.yaml]
