resources: [roles.yaml]
transformers: [stamp.yaml]
