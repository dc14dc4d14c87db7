resources: [../apps]
patches: [{path: policy.yaml}]
