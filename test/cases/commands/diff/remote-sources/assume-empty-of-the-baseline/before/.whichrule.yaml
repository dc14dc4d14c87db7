assumeEmpty: [HelmRelease yard/ledger]
