resources: [closed.yaml]
