resources: [pod.yaml, admin.yaml]
