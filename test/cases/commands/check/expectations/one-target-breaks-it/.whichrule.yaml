expect:
  - get secrets -n dairy --as dairy/ladle => denied
targets:
  default:
    helm: ladle
    namespace: dairy
  wide:
    helm: ladle
    namespace: dairy
    values: [on.yaml]
