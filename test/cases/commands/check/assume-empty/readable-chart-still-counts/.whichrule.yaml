assumeEmpty: [HelmRelease office/panel]
expect:
  - get secrets -n yard --as office/panel => denied
