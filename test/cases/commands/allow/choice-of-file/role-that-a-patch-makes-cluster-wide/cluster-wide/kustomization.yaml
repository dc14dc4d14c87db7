resources: [../base, bindings.yaml]
patches:
  - target: {kind: Role, name: kiln}
    patch: |-
      - {op: replace, path: /kind, value: ClusterRole}
