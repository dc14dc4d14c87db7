assumeEmpty: [HelmRelease yard/ledger]
expect:
  - get pods -n yard --as system:serviceaccount:yard:nobody => denied
