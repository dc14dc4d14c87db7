# Inputs for audit-start.test.ts. Each one replaces a part of a setup that starts.

policy: |
  apiVersion: audit.k8s.io/v1
  kind: Policy
  omitStages: [RequestReceived]
  rules:
    - level: None
      userGroups: [system:nodes]
      nonResourceURLs: [/healthz*]
    - level: Request
      omitManagedFields: true
      namespaces: [shop]
      resources:
        - group: apps
          resources: [deployments]
          resourceNames: [web]

kubeconfig: |
  apiVersion: v1
  kind: Config
  current-context: audit
  contexts:
    - name: audit
      context:
        cluster: collector
        user: sender
  clusters:
    - name: collector
      cluster:
        server: https://127.0.0.1:1/events
  users:
    - name: sender
      user:
        token: example

# Whole files.
policies:
  empty: ""
  only a comment: "# Log everything.\n"
  in a ConfigMap: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: audit}
    data: {policy.yaml: "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]"}
  in a PolicyList: "apiVersion: audit.k8s.io/v1\nkind: PolicyList\nitems: [{rules: [{level: Metadata}]}]"
  JSON: '{"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": [{"level": "Metadata"}]}'
  JSON with a trailing comma: '{"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": [{"level": "Metadata"},]}'
  YAML in braces: "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}"
  after two separators: "---\n---\napiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]"
  after another object: |
    apiVersion: v1
    kind: Namespace
    metadata: {name: shop}
    ---
    apiVersion: audit.k8s.io/v1
    kind: Policy
    rules: [{level: Metadata}]
  APIVersion and Kind in upper case: "APIVersion: audit.k8s.io/v1\nKind: Policy\nrules: [{level: Metadata}]"
  no rules: "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: []"
  an unknown stage: "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None, omitStages: [Done]}]"
  URLs and namespaces in a rule: |
    apiVersion: audit.k8s.io/v1
    kind: Policy
    rules: [{level: None, nonResourceURLs: [/api], namespaces: [shop]}]

# Words of the command, separated by spaces. They replace the usual flag of the same name; an empty value turns it off.
flags:
  - --audit-log-maxage 30
  - --audit-log-compress true
  - audit-log-maxage=30
  - –audit-log-maxage=30
  - --audit-log-max-age=30
  - --audit-log-mode=batch --audit-log-batch-max-size=0
  - --audit-log-truncate-enabled --audit-log-truncate-max-batch-size=10
  - --audit-log-path=-
  - --audit-log-path=/var/log/audit/new/
  - --audit-log-path=/var/log/audit/new/audit.log
  - --audit-log-path=/etc/audit/policy.yaml/audit.log
  - --audit-policy-file="/etc/audit/policy.yaml"
  - --audit-policy-file=policy.yaml
  - --audit-policy-file=/etc/unmounted/policy.yaml
  - --audit-webhook-config-file=https://collector.example.com
  - --audit-webhook-config-file=/etc/unmounted/webhook.yaml
  - --audit-webhook-config-file=/etc/unmounted/webhook.yaml --audit-policy-file=
  - --feature-gates=DynamicAuditing=true
  - --feature-gates=AdvancedAuditing=true

# What replaces the last line of the kubeconfig's user, or follows that of its cluster.
users:
  - "tokenFile: /etc/unmounted/token"
  - "client-certificate: /etc/unmounted/client.crt"
  - "token: example\nusername: audit\npassword: example"
  - "exec: {command: login}"
  - "exec: {command: login, apiVersion: client.authentication.k8s.io/v1}"
  - "exec: {command: login, apiVersion: client.authentication.k8s.io/v1beta1}"
  - "token: example\npassword: example"
  - "token: example\ntokenFile: /etc/unmounted/token"
  - "client-key-data: ZXhhbXBsZQ=="
  - "client-certificate-data: ZXhhbXBsZQ==\nclient-key-data: ZXhhbXBsZQ=="
clusters:
  - "insecure-skip-tls-verify: true"
  - 'insecure-skip-tls-verify: "true"'
  - "certificate-authority: /etc/unmounted/ca.crt"
  - "certificate-authority-data: -----BEGIN CERTIFICATE-----"
  - "certificate-authority-data: ZXhhbXBsZQ=="
servers:
  - https://collector.example.com:port

# Mutations of the policy and the kubeconfig that are tried with every seed.
mutants:
  - "apiVersion: audit.k8s.io/v1 (capitalized)"
  - "apiVersion: v1 (set to a word)"
  - "kind: Config (set to a word)"
  - "contexts: (removed)"
  - "clusters: (misspelled)"
  - "- name: sender (repeated)"

# Random flags get a value of their type, which can be invalid.
randomFlags:
  - names: [log-maxage, log-maxbackup, log-maxsize, log-batch-buffer-size, webhook-batch-max-size, webhook-batch-throttle-burst]
    values: ["0", "1", "30", "-1", "0x10", "1.5", 100M]
  - names: [log-batch-max-wait, webhook-batch-max-wait, webhook-initial-backoff]
    values: ["0", 5s, 1m30s, -1s, "5", 1d]
  - names: [log-compress, log-truncate-enabled, webhook-truncate-enabled, webhook-batch-throttle-enable]
    values: ["true", "False", "1", "yes"]
  - names: [log-mode, webhook-mode]
    values: [batch, blocking, blocking-strict, Batch]
  - names: [log-format]
    values: [json, legacy, yaml]
  - names: [log-version, webhook-version]
    values: [audit.k8s.io/v1, audit.k8s.io/v1beta1, v1]
