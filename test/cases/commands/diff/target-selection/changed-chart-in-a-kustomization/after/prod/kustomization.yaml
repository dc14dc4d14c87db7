resources:
  - binding.yaml
helmGlobals: { chartHome: ../charts }
helmCharts:
  - { name: roles, releaseName: roles }
