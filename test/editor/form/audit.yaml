apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - level: None
    users: [system:kube-proxy]
    verbs: [watch]
  - level: Request
    namespaces: [shop]
    resources:
      - resources: [configmaps]
        resourceNames: [settings]
  - level: Metadata
