assumeEmpty: [HelmRelease yard/leger]
