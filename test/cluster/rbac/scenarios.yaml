# Scenarios that are written by hand. The form of objects and requests is in scenario.ts.
# Those under "plain" run with and without the aggregation controller.
plain:
  # resourceNames with verbs whose URL usually has no name
  - objects:
      - kind: Role
        metadata: { name: by-name, namespace: shop }
        rules:
          - apiGroups: ['']
            resources: [configmaps, pods/exec]
            resourceNames: [web]
            verbs: [create, deletecollection, list]
      - kind: RoleBinding
        metadata: { name: by-name, namespace: shop }
        roleRef: { kind: Role, name: by-name }
        subjects: [{ kind: User, name: ann }]
    requests:
      - { user: ann, namespace: shop, verb: create, resource: configmaps, name: web }
      - { user: ann, namespace: shop, verb: create, resource: configmaps }
      - { user: ann, namespace: shop, verb: create, resource: pods, subresource: exec, name: web }
      - { user: ann, namespace: shop, verb: deletecollection, resource: configmaps, name: web }
      - { user: ann, namespace: shop, verb: list, resource: configmaps, name: web }
      - { user: ann, namespace: shop, verb: list, resource: configmaps }

  # An empty name in resourceNames, which matches requests without a name
  - objects:
      - kind: ClusterRole
        metadata: { name: empty-name }
        rules: [{ apiGroups: [''], resources: [secrets], resourceNames: [''], verbs: ['*'] }]
      - kind: ClusterRoleBinding
        metadata: { name: empty-name }
        roleRef: { kind: ClusterRole, name: empty-name }
        subjects: [{ kind: User, name: ann }]
    requests:
      - { user: ann, verb: list, resource: secrets }
      - { user: ann, verb: get, resource: secrets, name: web }
      - { user: ann, verb: create, resource: secrets, name: web }
      - { user: ann, verb: deletecollection, resource: secrets, name: web }

  # Permissions that a default role got in a recent version
  - objects:
      - kind: ClusterRoleBinding
        metadata: { name: controller }
        roleRef: { kind: ClusterRole, name: 'system:controller:statefulset-controller' }
        subjects: [{ kind: User, name: statefulset-controller }]
    requests:
      - { user: statefulset-controller, verb: delete, resource: persistentvolumeclaims }
      - { user: statefulset-controller, verb: list, resource: persistentvolumeclaims }
      - { user: statefulset-controller, verb: watch, resource: persistentvolumeclaims }
      - { user: statefulset-controller, verb: update, resource: pods, subresource: finalizers }

aggregated:
  # A role with its own rules that selects nothing, and one that selects something
  - objects:
      - kind: ClusterRole
        metadata: { name: selects-nothing }
        aggregationRule: { clusterRoleSelectors: [{ matchLabels: { team: none } }] }
        rules: [{ apiGroups: [''], resources: [secrets], verbs: [get] }]
      - kind: ClusterRole
        metadata: { name: selects-view }
        aggregationRule:
          clusterRoleSelectors: [{ matchLabels: { rbac.authorization.k8s.io/aggregate-to-view: 'true' } }]
        rules: [{ apiGroups: [''], resources: [secrets], verbs: [get] }]
      - kind: ClusterRoleBinding
        metadata: { name: selects-nothing }
        roleRef: { kind: ClusterRole, name: selects-nothing }
        subjects: [{ kind: User, name: ann }]
      - kind: ClusterRoleBinding
        metadata: { name: selects-view }
        roleRef: { kind: ClusterRole, name: selects-view }
        subjects: [{ kind: User, name: bob }]
    requests:
      - { user: ann, verb: get, resource: secrets }
      - { user: bob, verb: get, resource: secrets }
      - { user: bob, verb: get, resource: pods }

  # A role with the name of a default role. It has to be last, because that role is deleted with the scenario.
  - objects:
      - kind: ClusterRole
        metadata: { name: view }
        rules: [{ apiGroups: [''], resources: [secrets], verbs: [get] }]
      - kind: ClusterRoleBinding
        metadata: { name: own-view }
        roleRef: { kind: ClusterRole, name: view }
        subjects: [{ kind: User, name: user-of-own-view }]
    requests:
      - { user: user-of-own-view, verb: get, resource: secrets }
      - { user: user-of-own-view, verb: get, resource: pods }
