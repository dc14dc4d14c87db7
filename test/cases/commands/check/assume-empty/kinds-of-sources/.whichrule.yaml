assumeEmpty: [Kustomization yard/tools, 'https://example.org/extra.yaml']
expect:
  - yard/gate -> yard/shed 8080 => allowed
  - yard/crane -> yard/shed 8080 => denied
