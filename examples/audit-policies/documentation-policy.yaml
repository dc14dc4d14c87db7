# From https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/ (The Kubernetes Authors, CC BY 4.0), with our own comments.
# explain: get pods/log web-0 -n shop --as alice --as-group dev
# explain: update configmaps app -n kube-system --as alice
# explain: GET /version as alice groups system:authenticated
apiVersion: audit.k8s.io/v1
kind: Policy
# One event for each regular request instead of two.
omitStages:
  - "RequestReceived"
rules:
  # Only Pods themselves, with both bodies. Subresources are separate resources: this rule does not include pods/log.
  - level: RequestResponse
    resources:
      - group: ""
        resources: ["pods"]

  # Requests for logs and status, without bodies.
  - level: Metadata
    resources:
      - group: ""
        resources: ["pods/log", "pods/status"]

  # A lock that old controllers renewed every few seconds.
  - level: None
    resources:
      - group: ""
        resources: ["configmaps"]
        resourceNames: ["controller-leader"]

  # kube-proxy watches these on every node.
  - level: None
    users: ["system:kube-proxy"]
    verbs: ["watch"]
    resources:
      - group: ""
        resources: ["endpoints", "services"]

  # Discovery by any authenticated user.
  - level: None
    userGroups: ["system:authenticated"]
    nonResourceURLs:
      - "/api*"
      - "/version"

  # The request bodies of changes to ConfigMaps in kube-system.
  - level: Request
    resources:
      - group: ""
        resources: ["configmaps"]
    namespaces: ["kube-system"]

  # Secrets contain credentials, and ConfigMaps in other namespaces may: no bodies.
  - level: Metadata
    resources:
      - group: ""
        resources: ["secrets", "configmaps"]

  # The rest of the core group, and a group that is no longer served.
  - level: Request
    resources:
      - group: ""
      - group: "extensions"

  # Everything else.
  - level: Metadata
    omitStages:
      - "RequestReceived"
