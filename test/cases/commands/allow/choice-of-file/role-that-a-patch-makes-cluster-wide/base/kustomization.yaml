resources: [role.yaml, cluster-role.yaml]
