# A valid object of each kind, which is also changed at random. The changes under "create" are tried on a new object,
# and those under "update" on one that exists. A change is "PATH = JSON" or "PATH removed"; "and" joins two.
examples:
  - object:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: example, namespace: shop }
      spec:
        podSelector: { matchLabels: { app: db } }
        policyTypes: [Ingress, Egress]
        ingress:
          - from:
              - podSelector: { matchLabels: { app: api } }
                namespaceSelector: { matchExpressions: [{ key: team, operator: In, values: [sales] }] }
            ports: [{ protocol: TCP, port: 5432, endPort: 5440 }]
        egress:
          - to: [{ ipBlock: { cidr: 10.0.0.0/8, except: [10.2.0.0/16] } }]
            ports: [{ protocol: UDP, port: dns }]
    create:
      - spec.ingress[0].from[0].podSelector.matchLabels.app = null
      - spec.podSelector.matchLabels.extra = null
    update:
      - spec.podSelector.matchLabels.app = "web"
      - spec.podSelector.matchLabels.app = null
      - spec.policyTypes removed
      - spec.ingress[0].ports[0].endPort = 80

  - object:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: example
        namespace: shop
        labels: { app: db }
        annotations: { note: text }
        finalizers: [example.com/keep]
      rules: [{ apiGroups: [''], resources: [configmaps], resourceNames: [settings], verbs: [get, update] }]
    create:
      - metadata.generation = -1
      - metadata.generateName = "."
      - metadata.ownerReferences = [{}]
      - metadata.labels.app = null
      - metadata.annotations.note = null
      - rules[0].verbs[0] = null
      - extra = null
    update:
      - rules removed
      - extra = null
      - metadata.labels.app = null
      - rules[0].verbs = ["*"]
      - rules[0].verbs = []

  - object:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: example }
      aggregationRule: { clusterRoleSelectors: [{ matchLabels: { team: sales } }] }
      rules:
        - { apiGroups: [apps], resources: [deployments/scale], verbs: [patch] }
        - { nonResourceURLs: [/metrics], verbs: [get] }
    update:
      - aggregationRule removed

  - object:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: example, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
      subjects:
        - { kind: ServiceAccount, name: robot, namespace: shop }
        - { apiGroup: rbac.authorization.k8s.io, kind: User, name: ann }
    update:
      - roleRef.name = "writer"
      - roleRef.kind = "ClusterRole"
      - roleRef.apiGroup removed
      - roleRef removed
      - metadata.name = "web" and subjects[1].extra = null
      - subjects[1].extra = null and metadata.name = "web"
      - subjects removed

  - object:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: example }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader }
      subjects:
        - { kind: ServiceAccount, name: robot, namespace: shop }
        - { kind: Group, name: sales }
    update:
      - roleRef.name = "writer"
      - subjects[1].name = "support"

  - object:
      apiVersion: v1
      kind: ServiceAccount
      metadata: { name: example, namespace: shop }
      automountServiceAccountToken: false
      imagePullSecrets: [{ name: registry }]
      secrets: [{ name: token }]
    create:
      - apiVersion = "rbac.authorization.k8s.io/v1"
      - apiVersion = "core/v1"
      - kind = "Serviceaccount"
      - kind = "Account"
      - imagePullSecrets[0].name = ""
    update:
      - secrets[0] = {}
      - secrets[0] = null
      - automountServiceAccountToken = true

  - object:
      apiVersion: storage.k8s.io/v1
      kind: CSIDriver
      metadata: { name: example }
      spec:
        attachRequired: false
        podInfoOnMount: true
        fsGroupPolicy: File
        volumeLifecycleModes: [Persistent, Ephemeral]
        storageCapacity: true
        requiresRepublish: true
        tokenRequests: [{ audience: vault, expirationSeconds: 3600 }]
    create:
      - apiVersion = "example.com/v1"
      - apiVersion = "web" and spec = {"app":"web"}
      - kind = "web" and spec = {}
    update:
      - spec.attachRequired = true
      - spec.attachRequired removed
      - spec.podInfoOnMount = false
      - spec.fsGroupPolicy = "None"
      - spec.volumeLifecycleModes = ["Ephemeral","Persistent"]
      - spec.storageCapacity = false
      - spec.requiresRepublish = false
      - spec.tokenRequests removed

# Files that are not one change to an example.
files:
  a List with a valid Role: |
    apiVersion: v1
    kind: List
    items:
      - { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: { name: example } }
  a List with a roleRef without apiGroup: |
    apiVersion: v1
    kind: List
    items:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: { name: example }
        roleRef: { kind: Role, name: reader }
  another roleRef for the default binding cluster-admin: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: { name: cluster-admin }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
  the same owner twice: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: example
      ownerReferences:
        - { apiVersion: v1, kind: ConfigMap, name: owner, uid: a1, controller: true }
        - { apiVersion: v1, kind: ConfigMap, name: owner, uid: a1, controller: true }
