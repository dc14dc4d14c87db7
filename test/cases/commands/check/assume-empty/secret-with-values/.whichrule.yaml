assumeEmpty: [Secret office/panel-values]
expect:
  - get secrets -n yard --as office/panel => allowed
