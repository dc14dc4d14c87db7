# The public repositories of `npm run test:repositories`. Their files are only fetched into .cache, and never committed.
#
#   url               the address for Git
#   commit            a full commit hash. Choose a commit that changes a role or a policy, because `diff` compares it with its parent
#   requests          the requests for `explain`, each with the verdict in the first line of its answer. Work out the verdict by
#                     reading the repository's files, and give the reason in a comment
#   connections       the folder with the expected output of netpol-analyzer's tests
#   knownDifferences  where Whichrule differs from kustomize, Helm or the expected connections, and why. The rows have the
#                     form that test/cluster/known-differences.yaml describes

# Charts

- url: https://github.com/coredns/helm
  commit: 929d87e174f9d0718ed5551a68e28ab5ed857e05
  requests:
    # The chart creates no service account by default, so it binds its ClusterRole to "default".
    list endpointslices.discovery.k8s.io -A --as kube-system/default: Allowed
    # That ClusterRole has no rule for Secrets.
    get secrets -n kube-system --as kube-system/default: Denied

- url: https://github.com/kedacore/charts
  commit: 0d8d2b92dbde12ff0fe6be788605fd07110e48a6
  requests:
    # The webhook's ClusterRole has this rule.
    create events.events.k8s.io -n shop --as keda/keda-webhook: Allowed
    # permissions.operator.restrict.secret is false, and watchNamespace is empty.
    list secrets -A --as keda/keda-operator: Allowed

- url: https://github.com/traefik/traefik-helm-chart
  commit: b7f9feb1021e787a48c30b90eab7ea7423ab3176
  requests:
    # The rule is rendered because providers.kubernetesIngress is enabled by default.
    list namespaces --as traefik/traefik: Allowed
    # The ClusterRole lists no resourceNames by default.
    list secrets -A --as traefik/traefik: Allowed

- url: https://github.com/stakater/Reloader
  commit: 574129d637136347d5b98485ad96b44edf4584ca
  requests:
    # Only the chart can have the account in this namespace, and with watchGlobally it binds a ClusterRole.
    list jobs.batch -A --as reloader/reloader-reloader: Allowed
    # The ClusterRole only reads Secrets.
    delete secrets -n shop --as reloader/reloader-reloader: Denied

- url: https://github.com/kubelauncher/charts
  commit: db021bdc07adc4b76d765fb4077d10d244eeff06
  requests:
    # The Role is only rendered if replicaCount is more than 1, and the default is 1.
    list endpoints -n default --as default/rabbitmq: Denied
    # Both charts disable their NetworkPolicy by default.
    default/keycloak -> default/postgresql 5432: Allowed

- url: https://github.com/linode/linode-blockstorage-csi-driver
  commit: 33deac13d2be2b7cced3339f7a7f74ead21f5302
  requests:
    # The chart and the kustomization have the rule. The old releases in pkg/linode-bs/deploy/releases do not.
    patch volumeattachments.storage.k8s.io/status --as kube-system/csi-controller-sa: Depends on the installation
    # Only old releases have a rule for Secrets, and they bind it to the controller's account.
    get secrets -n shop --as kube-system/csi-node-sa: Denied

# Operators

- url: https://github.com/k8ssandra/cass-operator
  commit: 74ac276b7fbf6a1dd0cc18923754794aad129199
  requests:
    # The binding names the ClusterRole with the prefix that config/deployments/default adds.
    list storageclasses.storage.k8s.io --as cass-operator/cass-operator-controller-manager: Allowed
    # config/deployments/cluster grants pods in every namespace, but no role has a rule for pods/exec.
    kubectl exec db-0 -n shop --as system:serviceaccount:cass-operator:cass-operator-controller-manager: Denied

- url: https://github.com/kaasops/vector-operator
  commit: 9d732ebcc12c4e98b20c6a413a2e3951f2feedd4
  requests:
    # The chart's ClusterRole has this rule. The kustomization's account has another name and namespace.
    create statefulsets.apps -n shop --as vector/vector-operator: Allowed
    # The same ClusterRole has this rule.
    create clusterroles.rbac.authorization.k8s.io --as vector/vector-operator: Allowed

- url: https://github.com/fluxcd/source-controller
  commit: 3733163358161691b8e942218d9f0f70dfed5aae
  requests:
    # The ClusterRole has this rule, and kustomize moves the subject "default" into source-system.
    get serviceaccounts builder -n shop --as source-system/default: Allowed
    # The same ClusterRole has a rule for the subresource.
    create serviceaccounts/token builder -n shop --as source-system/default: Allowed

- url: https://github.com/argoproj-labs/gitops-promoter
  commit: 322bd47c36a007e78add83290e7412166f7d3812
  requests:
    # Both the kustomization and dist/install.yaml have this rule.
    list namespaces --as promoter-system/promoter-controller-manager: Allowed
    # Both have other verbs for Secrets, but not "delete".
    delete secrets -n shop --as promoter-system/promoter-controller-manager: Denied

- url: https://github.com/adyanth/cloudflare-operator
  commit: 5b3e80ae4a29a4f388241ef6c4f8d8fe80648bdc
  requests:
    # The manager's ClusterRole has this rule.
    patch deployments.apps -n shop --as cloudflare-operator-system/cloudflare-operator-controller-manager: Allowed
    # config/default only names the network policies in a comment.
    kube-apiserver -> cloudflare-operator-system/cloudflare-operator-controller-manager 9443: Allowed

# Overlays

- url: https://github.com/argoproj-labs/argocd-image-updater
  commit: 4dfc4c0ca327cf443dff3e95868876573e7cb32a
  requests:
    # The policy only opens this port to namespaces with the label webhooks=enabled.
    203.0.113.7 -> argocd/argocd-image-updater-controller 8082: Denied
    # The Role and its binding have no namespace, so they are in the account's namespace.
    patch applications.argoproj.io -n argocd --as argocd/argocd-image-updater-controller: Allowed

- url: https://github.com/kubernetes-sigs/external-dns
  commit: 7bfc12612daef6e460cec45be051ac88b2d9bd53
  requests:
    # The chart, the kustomization and the snippets in docs all have this rule.
    list endpointslices.discovery.k8s.io -A --as default/external-dns: Allowed
    # None of them has a rule for Endpoints.
    list endpoints -A --as default/external-dns: Denied

- url: https://github.com/MasterNIghtQuizz/head
  commit: 8a124da3b30778b82ffe5503cf61cf096ffe468a
  requests:
    # Argo CD's installation denies it, because the label allow-traefik=true is on the Deployment and not on its pods.
    # The service's dev overlay is an installation by itself, and has no policy.
    kube-system/(app.kubernetes.io/name=traefik) -> api-gateway 80: Depends on the installation
    # In Argo CD's installation, no ingress rule matches an address. The dev overlay has no policy.
    203.0.113.7 -> api-gateway 80: Depends on the installation

# Flux

- url: https://github.com/pmd-coutinho/homelab
  commit: 6146fe8a3c174a606cf5d1561c5a8c6435a51b11
  requests:
    # The policy allows the entity kube-apiserver. Nothing hints at a deny rule in the remote sources.
    postgres/(cnpg.io/cluster=postgres) -> kube-apiserver 443: Allowed
    # The policy only allows "world" on port 443. But snapshot-controller's remote resources can be in any namespace.
    postgres/(cnpg.io/cluster=postgres) -> 203.0.113.7 22: Denied by these files

- url: https://github.com/Diixtra/diixtra-forge
  commit: a2805912587ac3b2a24e0c40db6bec60f14f247e
  requests:
    # No file defines or binds this account, but the remote chart in its namespace could.
    get secrets neon-backstage-outputs -n crossplane-system --as backstage/neon-secret-sync: Depends
    # Flux substitutes this address into fromCIDR, and only the cluster homelab has the pod.
    10.2.0.232 -> monitoring/graphite-exporter 9109: Allowed

- url: https://github.com/perryhuynh/homelab
  commit: 9be51557cc1d710711701340cd3ff805d31593b2
  requests:
    # A ClusterRoleBinding grants it, and no remote chart can take a permission away.
    watch events -A --as observability/gateway-collector: Allowed
    # No file grants it, and no file defines the account. A remote chart in its namespace could bind it.
    list secrets -A --as observability/gateway-collector: Depends
  knownDifferences:
    - cases:
        - '...: ExternalSecret actions-runner-controller-auth-secret .spec.target.template.data...'
        - '...: AlertmanagerConfig alertmanager .spec.receivers[2].pushoverConfigs[0].message'
      whichrule: '"{{…}}\n..."'
      real: '"{{...'
      reason: Whichrule reads a line of a block scalar that only has {{ }} as a line of a template, also outside of a chart.
    - cases: ['...: MutatingAdmissionPolicy volsync-mover-jitter .spec.mutations[0].jsonPatch.expression']
      whichrule: '"[\n  ...'
      real: '"[\n\n  ...'
      reason: kustomize adds empty lines when it prints a folded scalar with indented lines.

# Argo CD

- url: https://github.com/hashbang/gitops
  commit: 434ed07ca57a124c904c18e7813a24456adcc5f5
  requests:
    # The ClusterRole has this rule, and kustomize moves the subject from "default" into ingress-nginx.
    list secrets -A --as ingress-nginx/ingress-nginx: Allowed
    # The policy opens this port to everyone. No policy or remote resource is in the namespace ingress-nginx.
    ingress-nginx/ingress-nginx-controller -> book/book 8080: Allowed
  knownDifferences:
    - cases: ['kustomization ingress-nginx: ValidatingWebhookConfiguration ... .metadata.annotations.cert-manager.io/inject-ca-from']
      whichrule: '"default/..."'
      real: '"ingress-nginx/..."'
      reason: Whichrule does not apply this replacement. No rule or answer reads the annotation.

- url: https://github.com/akann/k8s-apps
  commit: 649ddb5be4a02e118ff396a96244a633d0d093b9
  requests:
    # The policy opens this port to the pods in its namespace, and allows all egress.
    uptime-kuma/(app=client) -> uptime-kuma/uptime-kuma 3001: Allowed
    # The policy only has rules for pods, and no remote source is installed into this namespace.
    203.0.113.7 -> uptime-kuma/uptime-kuma 3001: Denied

# Expected connections

- url: https://github.com/np-guard/netpol-analyzer
  commit: e54a33430edb4a86f077544a5d15afb050e8a3c3
  connections: test_outputs/connlist
  knownDifferences:
    - cases:
        - 'anp_demo: ...'
        - 'anp_test_3_pass_traffic: ...'
        - 'anp_test_8: ...'
        - 'anp_test_8_swapping_rules: ...'
        - 'anp_test_9: ...'
        - 'anp_test_9_swapping_rules: ...'
        - 'anp_test_10: ...'
        - 'anp_test_10_swapping_rules: ...'
        - 'anp_test_11: ...'
        - 'anp_test_11_swapping_rules: ...'
        - 'anp_test_12: ...'
        - 'anp_test_12_swapping_rules: ...'
        - 'anp_test_combining_test_6_and_test_10: ...'
        - 'anp_test_multiple_anps: ...'
        - 'example_pods_w_same_owner_and_labels_gap_anp_good: ...'
        - 'example_pods_w_same_owner_and_labels_gap_banp_good: ...'
      whichrule: 'allowed: ...'
      real: 'allowed: ...'
      reason: >-
        kube-apiserver rejects a policy in which "pods" lacks podSelector or namespaceSelector, so Whichrule does not apply it.
        netpol-analyzer reads the missing selector as an empty one.
    - cases:
        - 'anp_test_named_ports_multiple_peers: ...'
      whichrule: 'allowed: ...'
      real: 'allowed: ...'
      reason: kube-apiserver rejects a rule with a named port and a peer other than pods. netpol-analyzer applies the policy.
    - cases:
        - 'example_pods_w_same_owner_and_labels_gap_with_good_match_expression: ...'
        - 'example_pods_w_same_owner_and_labels_gap_with_good_match_expression2: ...'
        - 'example_pods_w_same_owner_and_labels_gap_with_policy_selector_not_in_gap: ...'
      whichrule: 'allowed: ...'
      real: 'allowed: ...'
      reason: kube-apiserver rejects a NetworkPolicy with "_" in its name. netpol-analyzer applies the policy.
    - cases:
        - 'anp_and_banp_using_networks_and_nodes_test: ...'
        - 'anp_banp_test_multiple_warnings: ...'
      whichrule: 'allowed: depends'
      real: 'allowed: ...'
      reason: A rule has a "nodes" peer, and the files do not show which addresses are nodes. netpol-analyzer ignores such a peer.
