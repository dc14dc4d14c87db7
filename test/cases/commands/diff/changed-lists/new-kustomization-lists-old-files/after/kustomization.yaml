resources: [pod.yaml, rbac/admin.yaml]
