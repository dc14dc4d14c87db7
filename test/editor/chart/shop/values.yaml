components: [web, db]
db:
  port: 5432
networkPolicy:
  enabled: false
  extraIngress: []
rbac:
  rules:
    - apiGroups: [""]
      resources: [configmaps]
      verbs: [get]
