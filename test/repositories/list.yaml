# The public repositories of `npm run test:repositories`. Their files are only fetched into .cache, and never committed.
#
#   url               the address for Git
#   commit            a full commit hash. Choose a commit that changes a role or a policy, because `diff` compares it with its parent
#   requests          the requests for `explain`. They have no expected answers, and are only compared with those of --base
#   connections       the folder with the expected output of netpol-analyzer's tests
#   knownDifferences  where Whichrule differs from kustomize, Helm or the expected connections, and why. The rows have the
#                     form that test/cluster/known-differences.yaml describes

# Charts

- url: https://github.com/coredns/helm
  commit: 929d87e174f9d0718ed5551a68e28ab5ed857e05
  requests:
    - list endpointslices.discovery.k8s.io -A --as kube-system/default
    - get secrets -n kube-system --as kube-system/default

- url: https://github.com/kedacore/charts
  commit: 0d8d2b92dbde12ff0fe6be788605fd07110e48a6
  requests:
    - create events.events.k8s.io -n shop --as keda/keda-webhook
    - list secrets -A --as keda/keda-operator

- url: https://github.com/traefik/traefik-helm-chart
  commit: b7f9feb1021e787a48c30b90eab7ea7423ab3176
  requests:
    - list namespaces --as traefik/traefik
    - list secrets -A --as traefik/traefik

- url: https://github.com/stakater/Reloader
  commit: 574129d637136347d5b98485ad96b44edf4584ca
  requests:
    - list jobs.batch -A --as reloader/reloader-reloader
    - delete secrets -n shop --as reloader/reloader-reloader

- url: https://github.com/kubelauncher/charts
  commit: db021bdc07adc4b76d765fb4077d10d244eeff06
  requests:
    - list endpoints -n default --as default/rabbitmq
    - default/keycloak -> default/postgresql 5432

- url: https://github.com/linode/linode-blockstorage-csi-driver
  commit: 33deac13d2be2b7cced3339f7a7f74ead21f5302
  requests:
    - patch volumeattachments.storage.k8s.io/status --as kube-system/csi-controller-sa
    - get secrets -n shop --as kube-system/csi-node-sa

# Operators

- url: https://github.com/k8ssandra/cass-operator
  commit: 74ac276b7fbf6a1dd0cc18923754794aad129199
  requests:
    - list storageclasses.storage.k8s.io --as cass-operator/cass-operator-controller-manager
    - kubectl exec db-0 -n shop --as cass-operator/cass-operator-controller-manager

- url: https://github.com/kaasops/vector-operator
  commit: 9d732ebcc12c4e98b20c6a413a2e3951f2feedd4
  requests:
    - create statefulsets.apps -n shop --as vector/vector-operator
    - create clusterroles.rbac.authorization.k8s.io --as vector/vector-operator

- url: https://github.com/fluxcd/source-controller
  commit: 3733163358161691b8e942218d9f0f70dfed5aae
  requests:
    - get serviceaccounts builder -n shop --as source-system/default
    - create serviceaccounts/token builder -n shop --as source-system/default

- url: https://github.com/argoproj-labs/gitops-promoter
  commit: 322bd47c36a007e78add83290e7412166f7d3812
  requests:
    - list namespaces --as promoter-system/promoter-controller-manager
    - delete secrets -n shop --as promoter-system/promoter-controller-manager

- url: https://github.com/adyanth/cloudflare-operator
  commit: 5b3e80ae4a29a4f388241ef6c4f8d8fe80648bdc
  requests:
    - patch deployments.apps -n shop --as cloudflare-operator-system/cloudflare-operator-controller-manager
    - kube-apiserver -> cloudflare-operator-system/cloudflare-operator-controller-manager 9443

# Overlays

- url: https://github.com/argoproj-labs/argocd-image-updater
  commit: 4dfc4c0ca327cf443dff3e95868876573e7cb32a
  requests:
    - 203.0.113.7 -> argocd/argocd-image-updater-controller 8082
    - patch applications.argoproj.io -n argocd --as argocd/argocd-image-updater-controller

- url: https://github.com/kubernetes-sigs/external-dns
  commit: 7bfc12612daef6e460cec45be051ac88b2d9bd53
  requests:
    - list endpointslices.discovery.k8s.io -A --as default/external-dns
    - list endpoints -A --as default/external-dns

- url: https://github.com/MasterNIghtQuizz/head
  commit: 8a124da3b30778b82ffe5503cf61cf096ffe468a
  requests:
    - kube-system/(app.kubernetes.io/name=traefik) -> api-gateway 80
    - 203.0.113.7 -> api-gateway 80

# Flux

- url: https://github.com/pmd-coutinho/homelab
  commit: 6146fe8a3c174a606cf5d1561c5a8c6435a51b11
  requests:
    - postgres/(cnpg.io/cluster=postgres) -> kube-apiserver 443
    - postgres/(cnpg.io/cluster=postgres) -> 203.0.113.7 22

- url: https://github.com/Diixtra/diixtra-forge
  commit: a2805912587ac3b2a24e0c40db6bec60f14f247e
  requests:
    - get secrets neon-backstage-outputs -n crossplane-system --as backstage/neon-secret-sync
    - 10.2.0.232 -> monitoring/graphite-exporter 9109

- url: https://github.com/perryhuynh/homelab
  commit: 9be51557cc1d710711701340cd3ff805d31593b2
  requests:
    - watch events -A --as observability/gateway-collector
    - list secrets -A --as observability/gateway-collector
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
    - list secrets -A --as ingress-nginx/ingress-nginx
    - ingress-nginx/ingress-nginx-controller -> book/book 8080
  knownDifferences:
    - cases: ['kustomization ingress-nginx: ValidatingWebhookConfiguration ... .metadata.annotations.cert-manager.io/inject-ca-from']
      whichrule: '"default/..."'
      real: '"ingress-nginx/..."'
      reason: Whichrule does not apply this replacement. No rule or answer reads the annotation.

- url: https://github.com/akann/k8s-apps
  commit: 649ddb5be4a02e118ff396a96244a633d0d093b9
  requests:
    - uptime-kuma/(app=client) -> uptime-kuma/uptime-kuma 3001
    - 203.0.113.7 -> uptime-kuma/uptime-kuma 3001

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
